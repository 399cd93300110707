/** Crews, failure domains, the network and nodes. */

export function addCrew({ dice: { chance, maybe, pick }, time, scale, file }) {
  if (!chance(0.4)) return
  const hours = { hours: pick('Mon-Fri 09:00-17:00', 'Mon-Sun 07:00-23:00'), ...maybe(0.5, { 'off-hours': '40m' }) }
  file.crews = { ops: { ...maybe(0.7, { response: time.wait() }), ...(scale === 'weeks' && maybe(0.6, hours)) } }
}

export const crewKey = ({ dice, file }, probability: number) => file.crews && dice.maybe(probability, { crew: 'ops' })

export const repairPhases = ({ dice: { maybe }, time }) => ({
  detect: time.wait(),
  repair: time.repairTime(),
  ...maybe(0.3, { diagnose: time.wait() }),
  ...maybe(0.3, { restore: time.wait() }),
})

/** The keys that make a node or a domain fail. */
function failure(system, rarity = 1) {
  const { dice, time } = system
  return {
    ...(dice.chance(0.1) ? { availability: '99.9%' } : { mtbf: time.lifetime(rarity) }),
    ...(dice.chance(0.2) ? { repair: repairPhases(system) } : { mttr: time.repairTime() }),
    ...crewKey(system, 0.35),
  }
}

const KINDS_OF_DOMAINS = ['regions', 'zones', 'racks', 'domains']

/** Two or three domains of one kind, which may lie in a further one. */
export function addDomains(system) {
  const { dice, file } = system
  const { chance, maybe, pick } = dice
  if (chance(0.35)) return
  const domain = () => ({
    ...maybe(0.7, { ...failure(system, 3), ...maybe(0.25, { effect: 'network' }) }),
    ...maybe(0.1, { failures: { uplink: { ...failure(system, 3), effect: pick('network', 'power') } } }),
  })
  const key = pick('zones', 'zones', 'zones', ...KINDS_OF_DOMAINS)
  const count = pick(2, 3, 3)
  const inner = { [key]: { site: { count, ...domain(), ...(key === 'domains' && { kind: 'room' }) } } }
  const outerKey = chance(0.2) ? pick(...KINDS_OF_DOMAINS.filter(other => other !== key || key === 'domains')) : null
  Object.assign(file, outerKey ? { [outerKey]: { campus: { ...domain(), ...inner } } } : inner)
  system.spread = key === 'domains' ? 'rooms' : key
  system.domains = Array.from({ length: count }, (_, i) => `${outerKey ? 'campus/' : ''}site-${i + 1}`)
}

export function addNetwork({ dice: { chance, maybe, pick }, file, domains, spread }) {
  if (!chance(0.25)) return
  const link = () => ({ latency: pick('1ms', '200us..800us', { lognormal: { median: '1ms', p99: '8ms' } }) })
  file.network = {
    default: link(),
    ...maybe(0.3, { clients: link() }),
    ...(spread && maybe(0.3, { [`between-${spread}`]: link() })),
    ...(spread && maybe(0.3, { links: [{ between: domains.slice(0, 2), ...link() }] })),
  }
}

export const supervisor = ({ maybe, pick }) =>
  pick('systemd', 'kubelet', { delay: '2s', ...maybe(0.5, { 'start-limit': {} }), ...maybe(0.5, { watchdog: '20s' }) })

const warning = ({ dice, time }) => ({
  share: '60%',
  lead: time.wait(),
  ...dice.maybe(0.5, { 'false-every': time.life() }),
})

/** Adds a group of nodes, and returns its name. */
export function addNodes(system, name: string, count: number, { keepsData = false } = {}) {
  const { dice, time, file, domains, spread } = system
  const { chance, maybe, pick } = dice
  const node = {
    count,
    ...(spread && pick({ spread }, { spread }, { spread }, { in: domains[0] })),
    ...maybe(0.3, { boot: time.wait() }),
    ...maybe(0.15, { process: { start: time.wait(), ...maybe(0.7, { supervisor: supervisor(dice) }) } }),
  }
  if (chance(0.85)) {
    const unreadable = pick('10%', { size: '4TB', 'per-bit': 1e-14 })
    Object.assign(
      node,
      failure(system),
      maybe(0.08, { spares: { count: pick(0, 1), restock: time.repair(4) } }),
      maybe(0.1, { warning: warning(system) }),
      keepsData && maybe(0.2, { effect: 'erase', ...maybe(0.3, { unreadable }) }),
    )
  }
  if (chance(0.15)) {
    const effect = pick('crash', 'pause', 'slow', 'kill-process', 'stop-process', 'hang-process', 'erase')
    const glitch = {
      ...failure(system),
      effect,
      ...(effect === 'slow' && { factor: 3 }),
      ...(effect === 'crash' && maybe(0.3, { warning: warning(system) })),
      ...(node.spares && { spare: chance(0.5) }),
    }
    node.failures = { glitch }
  }
  if (keepsData) {
    const stalls = maybe(0.3, { 'stall-every': time.life(), stall: time.wait() })
    Object.assign(
      node,
      maybe(0.12, { disk: { [pick('sync', 'fsync')]: '2ms', ...stalls } }),
      maybe(0.05, { clock: {} }),
    )
  }
  file.nodes = { ...file.nodes, [name]: node }
  return name
}

/** The names of the nodes of a group, or of the pods of a set. */
export function membersOf({ file, podSets }, name: string): string[] {
  const count = file.nodes[name]?.count ?? podSets[name].replicas
  return Array.from({ length: count }, (_, i) => `${name}-${i + 1}`)
}
