/** Fewer failovers that need a person, and cheaper warnings. */

import { mean } from '../../base/distributions/index.js'
import { formatRounded, printDuration, printRatio, SECOND } from '../../base/units/index.js'
import type { Scenario, Service } from '../../scenario/index.js'
import { hasSwitchovers, ownersOf, writtenServices } from '../../scenario/index.js'
import type { Model } from '../model/index.js'
import type { LazyChanges, TunedScenario } from './design.js'
import { halved } from './instructions.js'
import { lazySetting, type Setting } from './settings.js'

export function saferFailover(design: TunedScenario, model: Model, s: number): LazyChanges[] {
  const found = model.failover(s)
  if (found === null || 'why' in found) return []
  const { manual, handOvers } = found.estimate
  const service = design.scenario.services[s]
  const ofHandOvers = (handOvers?.falseAlarms.unavailability ?? 0) + (handOvers?.warned.unavailability ?? 0)
  return [
    ...failingLess(design.scenario, service).map(setting => lazySetting(design, setting, manual?.unavailability ?? 0)),
    ...warningSettings(design.scenario, service).map(setting => lazySetting(design, setting, ofHandOvers)),
  ]
}

export function warningSettings(scenario: Scenario, service: Service): Setting[] {
  const { members, redundancy } = service
  if (!members.some(n => scenario.nodes[n].failures.some(({ warning }) => warning !== undefined))) return []
  const handOver = redundancy.kind === 'standby' ? redundancy.config.handOver : undefined
  const all = [
    fewerAlarms(service),
    handOver && fasterHandOver(service, mean(handOver)),
    ignoringWarnings(scenario, service),
  ]
  return all.flatMap(setting => setting ?? [])
}

/** Half as many need a person, or none in place of all. */
export function failingLess({ services }: Scenario, service: Service): Setting[] {
  const { id, manual } = service
  if (manual === undefined || manual.fails === 0) return []
  const { fails, crew } = manual
  const value = printRatio(fails === 1 ? 0 : fails / 2)
  const detection = ownersOf(service).detect
  const detector = detection === undefined || detection.isCount ? '' : ` (timeout ${formatRounded(detection.value)})`
  return [
    {
      kind: 'failover',
      names: [id],
      ...(fails === 1 && { automates: [services.indexOf(service)] }),
      what: fails === 1 ? `${id}: automatic failover` : `${id}: half as many failovers fail`,
      instruction:
        fails === 1
          ? `Automate the failover of ${id}${detector}`
          : `Test the failover of ${id} until ${value} fail, not ${printRatio(fails)}`,
      together: {
        name: id,
        plurals: ['services'],
        instruction: (parts, withFigures) =>
          fails === 1
            ? `Automate the failovers of ${parts}${withFigures ? detector : ''}`
            : `Test the failovers of ${parts} until half as many fail`,
      },
      // A crew would be left without work, and get a warning.
      edits: () =>
        fails === 1 && crew === undefined
          ? ['manual', 'fails'].map(key => ({ path: ['services', id, 'standby', key], value: null }))
          : [{ path: ['services', id, 'standby', 'fails'], value }],
    },
  ]
}

const fewerAlarms = ({ id }: Service): Setting => ({
  kind: 'alarms',
  names: [id],
  what: `${id}: half as many false alarms`,
  instruction: `Halve the false alarms of ${id}`,
  edits: draft =>
    draft.scaling(
      draft.warningsOf(id).map(path => [...path, 'false-every']),
      2,
    ),
})

const fasterHandOver = ({ id }: Service, length: number): Setting => ({
  kind: 'failover',
  names: [id],
  what: `${id}: hand-over in half the time`,
  instruction: `Let ${id} hand over ${halved(length)}`,
  edits: draft => draft.scaling([['services', id, 'standby', 'hand-over']], 0.5),
})

/** The file has no figure for a switchover that it lacks. */
const USUAL_HAND_OVER = 30 * SECOND

/** For a rolling restart that takes a standby down: a switchover, or a faster one. */
export function switchoverSettings({ restarts = [], services }: Scenario, operation: string): Setting[] {
  const service = services[restarts.find(({ id }) => id === operation)?.service ?? -1]
  // A broker of Kafka hands over by itself when it is stopped.
  if (service?.redundancy.kind !== 'standby' || service.replication?.preset === 'kafka') return []
  const { id } = service
  const { handOver } = service.redundancy.config
  if (handOver !== undefined) return [fasterHandOver(service, mean(handOver))]
  return [
    {
      kind: 'failover',
      names: [id],
      what: `${id}: a switchover before restarts`,
      instruction: `Switch ${id} over before its restart (hand-over ${formatRounded(USUAL_HAND_OVER)})`,
      edits: () => [{ path: ['services', id, 'standby', 'hand-over'], value: printDuration(USUAL_HAND_OVER) }],
    },
  ]
}

/** Null if another service has nodes of the same groups, because it may gain from their warnings. */
function ignoringWarnings(scenario: Scenario, service: Service): Setting | null {
  const { services, nodes } = scenario
  const { id, members, redundancy } = service
  const groups = new Set(members.map(n => nodes[n].group))
  if (
    writtenServices({ services }).some(other => other.id !== id && other.members.some(n => groups.has(nodes[n].group)))
  )
    return null
  const isIdle = redundancy.kind === 'standby' && redundancy.config.handOver && redundancy.config.failback !== true
  const idle =
    isIdle && !hasSwitchovers(scenario, services.indexOf(service)) ? [['services', id, 'standby', 'hand-over']] : []
  return {
    kind: 'alarms',
    names: [id],
    what: `${id}: no warnings`,
    instruction: `Stop acting on the warnings of ${id}`,
    edits: draft => [...draft.warningsOf(id), ...idle].map(path => ({ path, value: null })),
  }
}
