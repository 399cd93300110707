/**
 * A rare disaster beside a frequent small cause. A few trials see only the small one, and advice can fix it. So
 * whatever is judged by trials alone promises too much.
 */
import { crewKey } from './machines.js'

/** A failure of a region or a zone, or a fault that strikes all that runs there. */
function addRareCause({ dice: { pick, oneOf }, file }, kind: string) {
  const mtbf = `${pick(25, 50, 100)}y`
  const length = `${pick(1, 3, 7)}d`
  oneOf(
    () => Object.assign(file[kind].home, { mtbf, mttr: length }),
    () => Object.assign(file[kind].home, { mtbf, mttr: length }),
    () => Object.assign(file, { faults: { flood: { mtbf, for: length, [pick('power', 'network')]: 'home' } } }),
    () => Object.assign(file, { faults: { wipe: { mtbf, for: length, errors: { service: 'db', share: '100%' } } } }),
  )
}

/** Too few nodes, or a failover by hand. */
function addWeakService(system, name: string, domain: string) {
  const { dice, file } = system
  const { pick, chance } = dice
  const isStandby = chance(0.25)
  const crashes = { mtbf: pick('10d', '30d', '90d'), mttr: pick('10m', '30m', '2h'), ...crewKey(system, 0.3) }
  file.nodes = { ...file.nodes, [`${name}box`]: { count: isStandby ? 2 : pick(1, 1, 2), in: domain, ...crashes } }
  file.services[name] = { on: `${name}box`, ...(isStandby ? { standby: { manual: '30m' } } : { needs: 'all' }) }
}

export function addDisaster(system) {
  const { dice, file } = system
  const kind = dice.pick('regions', 'zones')
  const hasSecondSite = dice.chance(0.25)
  Object.assign(file, { [kind]: { home: {}, ...(hasSecondSite && { away: {} }) }, services: {} })
  if (hasSecondSite) {
    addWeakService(system, 'dbeast', 'home')
    addWeakService(system, 'dbwest', 'away')
    file.services.db = { of: ['dbeast', 'dbwest'], standby: { manual: dice.pick('30m', '4h') } }
  } else addWeakService(system, 'db', 'home')
  if (dice.chance(0.4)) {
    addWeakService(system, 'shop', 'home')
    file.services.shop['depends-on'] = ['db']
  }
  addRareCause(system, kind)
}
