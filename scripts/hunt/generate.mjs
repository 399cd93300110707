// Ordinary scenarios that combine two to four features. They use only the keys that the oracle knows.
import { randomOf } from './random.mjs'

const FEATURES = [
  'nested',
  'shards',
  'errors',
  'calendar',
  'shock',
  'crew',
  'spares',
  'cold',
  'manual',
  'warning',
  'replication',
]
const OFFICE_HOURS = 'Mon-Fri 09:00-17:00'

/** A scenario as an object, the service that its users call, and the features that it has. */
export function generate(seed, number) {
  const random = randomOf(`${seed}/${number}`)
  const pick = (...choices) => choices[Math.floor(random() * choices.length)]
  const features = new Set()
  for (const count = pick(2, 3, 3, 4); features.size < count;) features.add(pick(...FEATURES))
  const file = { version: 1, name: `${seed}-${number}`, horizon: '1y', nodes: {}, services: {} }
  const draft = { file, pick, chance: p => random() < p, has: feature => features.has(feature) }

  if (features.has('crew')) {
    const hours = pick({}, {}, { hours: OFFICE_HOURS }, { hours: 'Mon-Sun 08:00-20:00' })
    file.crews = { ops: { count: pick(1, 1, 2), ...hours, ...pick({}, { response: '15m' }, { response: '1h' }) } }
  }
  const tiers = tiersOf(draft)
  const fronts = placeTiers(draft, tiers)
  if (features.has('nested')) file.services.site = siteOf(draft, fronts)
  const top = features.has('nested') ? 'site' : fronts[0]
  const lowest = Object.keys(file.nodes).filter(group => group.startsWith(tiers[0].name))
  const faults = {
    ...(features.has('errors') && { bug: bugIn(draft, pick(top, fronts[0])) }),
    ...(features.has('calendar') && calendarFaults(draft, lowest[0])),
    ...(features.has('shock') && { dip: shockOn(draft, lowest) }),
  }
  if (Object.keys(faults).length > 0) file.faults = faults
  return { file, top, features: FEATURES.filter(feature => features.has(feature)) }
}

const needsDatabase = ({ has }) => has('warning') || has('replication')
const needsStandby = draft => needsDatabase(draft) || draft.has('cold') || draft.has('manual')
const maybeCrew = ({ has, chance }, p) => has('crew') && chance(p) && { crew: 'ops' }

/** The lowest tier gets the features that concern nodes. */
/** A time whose rare long value is a large part of its mean. */
function rarelyLong({ pick }, usual) {
  const [percent, long] = pick([1, '10d'], [0.2, '30d'], [0.1, '60d'])
  const part = (weight, constant) => ({ weight: `${weight}%`, law: { constant } })
  return { mixture: [part(100 - percent, usual), part(percent, long)] }
}

function repairOf(draft, isLowest) {
  const { pick, chance } = draft
  const mean = pick('1h', '2h', '4h', '8h', '24h')
  const tail = pick({ median: '1h', p99: '24h' }, { median: '30m', p99: '12h' }, { median: '2h', p99: '24h' })
  if (isLowest && chance(0.3)) return pick({ lognormal: tail }, rarelyLong(draft, mean))
  return chance(0.15) ? { constant: mean } : mean
}

function failuresOf(draft, isLowest) {
  const { has, pick, chance } = draft
  return {
    mtbf: pick('30d', '60d', '90d', '180d', '1y'),
    mttr: repairOf(draft, isLowest),
    ...(chance(0.25) && { boot: pick('1m', '5m', rarelyLong(draft, '5m')) }),
    ...maybeCrew(draft, isLowest ? 1 : 0.6),
    ...(has('spares') && isLowest && { spares: { count: pick(1, 1, 2), restock: pick('2d', '5d', '14d') } }),
  }
}

function standbyOf({ file, has, pick, chance }, timing) {
  const standby = { ...timing, ...(has('cold') && { dormancy: pick('0%', '0%', '30%') }) }
  if (!has('manual')) return standby
  standby.manual = pick('15m', '30m', '1h')
  if (chance(0.75)) standby.fails = pick('5%', '10%', '20%')
  if (has('crew') && chance(0.7)) {
    // With a crew of their own, it plays no part whether a failover or a repair comes first.
    file.crews.call = { ...file.crews.ops }
    standby.crew = 'call'
  }
  return standby
}

function databaseTier(draft) {
  const { has, pick } = draft
  const nodes = { count: pick(2, 2, 2, 3), ...failuresOf(draft, true) }
  const timing = { detector: { timeout: pick('10s', '30s') }, promotion: pick('30s', '1m', '5m') }
  const service = { standby: standbyOf(draft, timing) }
  if (has('warning')) {
    const falseAlarms = pick({}, { 'false-every': '30d' }, { 'false-every': '90d' })
    nodes.warning = { share: pick('50%', '70%', '90%'), lead: pick('10m', '1h'), ...falseAlarms }
    service.standby['hand-over'] = pick('5s', '15s')
  }
  if (has('replication')) {
    const rule = pick({ lag: '1s' }, { acks: 2, 'fall-back': '10s' }, { acks: 2, 'fall-back': '60s' }, { acks: 2 })
    service.replication = { ...rule, writes: '50/s' }
  }
  return { name: 'db', nodes, service }
}

/** Each tier depends on the one before it. */
function tiersOf(draft) {
  const { has, pick, chance } = draft
  const isNested = has('nested')
  const tiers = []
  if (needsDatabase(draft) || (!isNested && (needsStandby(draft) || (!has('shards') && chance(0.3)))))
    tiers.push(databaseTier(draft))
  if (has('shards')) {
    const nodes = { count: isNested ? 6 : pick(6, 6, 9), ...failuresOf(draft, tiers.length === 0) }
    const placement = pick({ shards: 1000 }, { shards: isNested ? 1000 : 16 }, { shards: 60, placement: 'fixed' })
    tiers.push({ name: 'store', nodes, service: { replicas: 3, needs: 'majority', ...placement } })
  }
  if (tiers.length === 0 || (!isNested && chance(0.35))) {
    const [count, needs] = isNested
      ? pick([1, 1], [1, 1], [2, 2], [2, 1])
      : pick([2, 1], [3, 2], [3, 2], [4, 3], [5, 3], [5, 4])
    tiers.push({ name: 'web', nodes: { count, ...failuresOf(draft, tiers.length === 0) }, service: { needs } })
  }
  return tiers
}

/** Writes the tiers once, or once for each region. It returns the front service of each copy. */
function placeTiers({ file, has, pick, chance }, tiers) {
  const domain = { mtbf: pick('1y', '2y', '5y'), mttr: pick('1h', '3h', '8h') }
  if (has('nested')) file.regions = { east: domain, west: domain }
  else if (chance(0.45)) file.zones = { a: domain, b: domain, c: domain }
  return (has('nested') ? ['east', 'west'] : [null]).map(region => {
    const place = region !== null ? { in: region } : file.zones && { spread: 'zones' }
    let below
    for (const { name, nodes, service } of tiers) {
      const id = region === null ? name : `${name}-${region}`
      file.nodes[id] = { ...nodes, ...place }
      file.services[`${id}-svc`] = { on: id, ...service, ...(below && { 'depends-on': below }) }
      below = `${id}-svc`
    }
    return below
  })
}

function siteOf(draft, of) {
  const { pick, chance } = draft
  if ((needsDatabase(draft) || !needsStandby(draft)) && chance(0.5)) return { of, needs: 'any' }
  const timing = { heartbeat: '10s', detector: { timeout: pick('30s', '60s') }, promotion: pick('2m', '5m', '15m') }
  const standby = standbyOf(draft, timing)
  // Only one level may be dormant.
  if (needsDatabase(draft)) delete standby.dormancy
  return { of, standby }
}

function bugIn(draft, service) {
  const { pick } = draft
  return {
    mtbf: pick('60d', '180d', '1y', '3y'),
    for: pick('30m', '2h', { exponential: '1h' }, { exponential: '1h' }),
    errors: { service, share: pick('5%', '20%', '50%', '100%') },
    ...maybeCrew(draft, 0.4),
  }
}

function calendarFaults({ file, pick }, group) {
  const kind = pick('patches', 'patches', 'release', 'mistake')
  if (kind === 'release') {
    const probability = pick('1%', '2%', '10%')
    return { release: { at: '34h', every: '7d', probability, for: pick('15m', '1h'), crash: group } }
  }
  if (kind === 'mistake') {
    const crash = pick(group, `${group}-1`)
    return { mistake: { mtbf: pick('60d', '180d'), hours: OFFICE_HOURS, for: pick('10m', '1h'), crash } }
  }
  const window = { every: pick('7d', '7d', '30d'), for: pick('10m', '20m', '45m') }
  const members = [1, 2, 3].slice(0, file.nodes[group].count)
  return Object.fromEntries(members.map(n => [`patch${n}`, { at: `${120 + n}h`, ...window, crash: `${group}-${n}` }]))
}

function shockOn(draft, groups) {
  const { pick } = draft
  return {
    mtbf: pick('90d', '1y', '3y'),
    for: pick('30m', '2h', { exponential: '1h' }, { exponential: '4h' }),
    crash: groups,
    hits: pick('20%', '30%', '50%', 2),
    ...maybeCrew(draft, 0.4),
  }
}
