/** Faults. Most are tied to each other by the calendar or by a shock, because independent ones rarely meet. */
import { crewKey, membersOf, repairPhases, supervisor } from './machines.js'
import { hasLeader } from './services.js'

export function calendarKeys({ dice: { pick }, scale }) {
  if (scale === 'minutes') return { at: '1m', every: '3m' }
  if (scale === 'hours') return { at: '10m', every: '30m' }
  return pick(
    { at: 'Sun 02:00', every: '1w' },
    { at: 'Sun 02:30', every: '4w' },
    { at: 'Tue 11:00', every: '1w' },
    { at: '9h', every: '2d', hours: 'Mon-Fri 09:00-17:00' },
  )
}

function timing(system) {
  const { dice, time, scale } = system
  return dice.pick(
    { mtbf: time.life() },
    { mtbf: time.life(), ...(scale === 'weeks' && { hours: 'Mon-Fri 09:00-17:00' }) },
    { every: time.life() },
    { ...calendarKeys(system), ...dice.maybe(0.6, { probability: '30%' }) },
  )
}

const groupsOf = ({ file }) => Object.keys(file.nodes ?? {})

function onNodes(system) {
  const { dice, time, file } = system
  const { maybe, pick } = dice
  const group = pick(...groupsOf(system))
  const effect = pick(
    'crash',
    'pause',
    'erase',
    'kill-process',
    'stop-process',
    'hang-process',
    'crash-loop',
    'disk-stall',
    'slow',
  )
  if (effect === 'crash-loop') file.nodes[group].process = { supervisor: supervisor(dice) }
  return {
    [effect]: pick(group, pick(...membersOf(system, group))),
    ...(effect === 'slow' && { factor: 5 }),
    ...(effect === 'crash-loop' && maybe(0.5, { after: time.repair() })),
  }
}

function shock(system) {
  const { pick } = system.dice
  const groups = groupsOf(system)
  return {
    [pick('crash', 'crash', 'crash', 'pause', 'kill-process', 'erase')]: pick(pick(...groups), groups),
    hits: pick(1, '40%', '70%'),
  }
}

function onLinks(system) {
  const { pick } = system.dice
  const [from, ...others] = groupsOf(system).flatMap(group => membersOf(system, group))
  if (others.length === 0) return onNodes(system)
  const to = others[0]
  const ends = pick({ from, to }, { between: [from, to] })
  return pick(
    { partition: [[from]] },
    { partition: [[from], [to]] },
    { 'one-way': { from, to } },
    { loss: { ...ends, probability: pick('20%', '100%') } },
    { delay: { ...ends, by: '200ms' } },
    { 'clock-step': { [pick('node', 'nodes')]: from, by: pick('2s', '-2s') } },
  )
}

function effect(system) {
  const { dice, file, domains, podSets } = system
  const { oneOf, pick } = dice
  const services = Object.keys(file.services)
  const leaders = services.filter(name => hasLeader(file.services[name]) && file.nodes?.[file.services[name].on])
  const deployments = Object.keys(podSets).filter(name => !file.kubernetes['replica-sets']?.[name])
  const given = (names, ...makers) => (names.length > 0 ? makers : [])
  return oneOf(
    () => ({ errors: { service: pick(...services), share: pick('10%', '50%', '100%') } }),
    ...given(groupsOf(system), ...[onNodes, onNodes, shock, shock, onLinks].map(make => () => make(system))),
    ...given(leaders, () => ({ [`${pick('crash', 'pause', 'kill', 'stop', 'hang')}-leader`]: pick(...leaders) })),
    ...given(domains, () => ({ [pick('power', 'network')]: pick(...domains) })),
    ...given(deployments, () => ({ 'bad-release': pick(...deployments) })),
  )
}

function fault(system) {
  const { dice, time } = system
  const keys = { ...timing(system), ...effect(system), ...dice.maybe(0.05, { meant: true }) }
  if ('clock-step' in keys) return keys
  const length = dice.chance(0.2) ? { repair: repairPhases(system) } : { for: time.repairTime() }
  return { ...keys, ...length, ...crewKey(system, 0.3), ...dice.maybe(0.1, { planned: true }) }
}

/**
 * Weekly windows in which the members of one or two groups, or the domains, go down in turn. The windows overlap, touch,
 * or leave a gap that a boot, a resync or a wait for a person can close.
 */
function patchWindows(system) {
  const { dice, domains } = system
  const { chance, maybe, pick } = dice
  const length = pick(10, 30)
  const step = length + pick(-5, 0, 2, 10, 30, 90)
  const byDomain = domains.length > 0 && chance(0.2)
  // Formulas claim an upper bound mostly for crashes.
  const effect = byDomain ? 'power' : pick('crash', 'crash', pick('crash', 'kill-process', 'stop-process', 'pause'))
  const groups = groupsOf(system).slice(0, pick(1, 2, 2))
  const rows = byDomain ? [domains] : groups.map(group => membersOf(system, group).slice(0, 3))
  const common = {
    every: '1w',
    for: pick(`${length}m`, `${length}m`, `${length}m`, { exponential: `${length}m` }),
    ...crewKey(system, 0.2),
    ...maybe(0.15, { probability: '50%' }),
    ...maybe(0.1, { planned: true }),
  }
  // The second group is patched at the same times as the first, or after it.
  const turns = chance(0.5) ? rows : [rows.flat()]
  return turns.flatMap(row => row.map((name, turn) => ({ at: onSunday(120 + turn * step), [effect]: name, ...common })))
}

function onSunday(minutes: number): string {
  const twoDigits = (number: number) => `${Math.floor(number)}`.padStart(2, '0')
  return `Sun ${twoDigits(minutes / 60)}:${twoDigits(minutes % 60)}`
}

export function addFaults(system) {
  const { dice, scale, file } = system
  const windows = scale === 'weeks' && dice.chance(0.55) ? patchWindows(system) : []
  const count = windows.length > 0 ? dice.pick(0, 0, 1) : dice.pick(0, 1, 1, 2, 3)
  const faults = [...windows, ...Array.from({ length: count }, () => fault(system))]
  if (faults.length > 0) file.faults = Object.fromEntries(faults.map((fault, i) => [`fault${i + 1}`, fault]))
}
