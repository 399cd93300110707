import { printDuration } from '../../base/units/index.js'
import { standbyFields } from '../language/standby.js'
import type { Scenario } from '../scenario.js'
import type { ClientOperation, Schedule, ScheduleStep } from '../schedule.js'
import { checkedMembers } from '../services/checked-members.js'
import { printTree } from '../text/print-tree.js'
import { entryOf, type MapTree, type PlainYaml, treeOf, treeWith, withEntry, withoutKeys } from '../text/tree.js'

type Yaml = { [key: string]: PlainYaml }

/**
 * The text of a scenario with nothing but one service and its nodes. `size` changes the number of members, by changing
 * their last group of nodes.
 */
export function serviceAlone(
  tree: MapTree,
  scenario: Scenario,
  service: number,
  horizon: number,
  size?: number,
): string {
  const { id, members } = scenario.services[service]
  const groups = [...new Set(members.map(node => scenario.nodes[node].group))]
  const idsOf = (group: string): string[] => scenario.nodes.filter(node => node.group === group).map(node => node.id)
  const fewer = members.length - (size ?? members.length)
  const nodes = groups.map(group => {
    const count = idsOf(group).length - (group === groups.at(-1) ? fewer : 0)
    // A protocol without a budget is checked with the drift of its nodes.
    const { drift } = scenario.nodes.find(node => node.group === group)!.clock
    const clock = { drift: `${Number((drift * 1_000_000).toFixed(6))}ppm` }
    return [group, { ...(idsOf(group)[0] !== group && { count }), ...(drift > 0 && { clock }) }]
  })
  const written = entryOf(entryOf(tree, 'services')!.value, id)!.value as MapTree
  const kept = written.entries
    .filter(({ key }) => ['on', 'protocol', 'standby', 'replication'].includes(key))
    // The failures and crews that these keys of a standby refer to are left out.
    .map(({ key, value, ...entry }) => ({
      ...entry,
      key,
      value: key === 'standby' && value.kind === 'map' ? withoutKeys(value, Object.keys(standbyFields)) : value,
    }))
  const { name, seed } = scenario
  const head = { version: 1, name, seed, horizon: printDuration(horizon), nodes: Object.fromEntries(nodes) }
  const services = treeWith(id, { ...written, entries: kept })
  return printTree(withEntry(treeOf(head, tree.place) as MapTree, 'services', services))
}

/** The whole file without its section `schedule`, and with this seed. */
export function withoutSchedule(tree: MapTree, seed: string): string {
  return printTree(withEntry(withoutKeys(tree, ['schedule']), 'seed', treeOf(seed, tree.place)))
}

/** The section `schedule` for a scenario, with one line for each step. */
export function scheduleText(tree: MapTree, scenario: Scenario, schedule: Schedule): string {
  const { id } = scenario.services[schedule.service]
  const names = checkedMembers(
    scenario.services,
    schedule.service,
    scenario.nodes.map(node => node.id),
  )
  const { breaks, properties, faults, searchedMembers, lateTimers, loses, drift, draws, steps } = schedule
  const drifting = names.flatMap((name, m) => (drift[m] === 0 ? [] : [[name, drift[m]]]))
  const section: Yaml = {
    version: 1,
    service: id,
    ...(breaks !== '' && { breaks }),
    ...(properties.length > 0 && { properties }),
    ...(faults !== undefined && { faults }),
    ...(searchedMembers !== undefined && { 'searched-members': searchedMembers }),
    ...(lateTimers && { timers: 'late' }),
    ...(!loses && { messages: 'late' }),
    ...(drifting.length > 0 && { 'drift-ppm': Object.fromEntries(drifting) }),
    ...(draws.length > 0 && { draws }),
    steps: steps.map(step => ({
      at: printDuration(step.at),
      on: names[step.member],
      ...eventOf(step, names),
      ...(step.operation && operationOf(step.operation)),
      ...(step.sent !== undefined && { sent: printDuration(step.sent) }),
      ...(step.draws !== undefined && step.draws.length > 0 && { draws: step.draws }),
      ...(step.optional === true && { optional: true }),
    })),
  }
  return printTree(treeWith('schedule', treeOf(section, tree.place)))
}

function operationOf({ op, key, expected, client }: ClientOperation): Yaml {
  return {
    ...(op !== 'write' && op !== 'read' && { op }),
    key,
    ...(expected > 0 && { expected }),
    ...(client > 0 && { client }),
  }
}

function eventOf(step: ScheduleStep, names: readonly string[]): Yaml {
  const { kind, peer = 0, text = '', nth = 1, value = 0, session = 0, members = [] } = step
  switch (kind) {
    case 'receive':
      return { from: names[peer], receive: text, ...(nth > 1 && { nth }) }
    case 'timer':
      return { timer: text }
    case 'write':
      return { write: value, ...(session > 0 && { session }) }
    case 'open-session':
      return { [kind]: session }
    case 'transfer':
    case 'suspect':
      return { [kind]: names[peer] }
    case 'members':
      return { members: members.map(m => names[m]) }
    case 'clock-step':
      return { [kind]: (value < 0 ? '-' : '') + printDuration(Math.abs(value)) }
    default:
      return { do: kind }
  }
}
