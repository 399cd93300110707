/** Shorter failovers, and fewer needless ones. */
import { loweredValueOf, type Owner } from '../../algorithms/protocols/index.js'
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { formatRounded, MINUTE, printDuration, SECOND } from '../../base/units/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import { type Draft, type Monitor, ownersOf, type Scenario, type Service, standbyOf } from '../../scenario/index.js'
import { neededBy } from '../model/outage-kinds/index.js'
import { cuttingFailover, halved } from './instructions.js'
import type { Setting } from './settings.js'

/** A setting is lowered if its step has this share of a failover. */
const NOTABLE = 0.1
/** A timeout keeps so many heartbeats, or one lost heartbeat would start a failover. */
const FEWEST_BEATS = 3

const ownersIn = (service: Service): Owner[] =>
  Object.values(ownersOf(service)).filter(({ setting }) => setting !== 'manual')

const lengthOf = (service: Service): number => sum(ownersIn(service).map(({ value, isCount }) => (isCount ? 0 : value)))

const monitorOf = ({ standby, redundancy }: Service): Monitor | undefined =>
  standby?.monitor ?? ('monitor' in redundancy ? redundancy.monitor : undefined)

const blockOf = (service: Service): string[] =>
  standbyOf(service) === null
    ? ['services', service.id, 'protocol', service.redundancy.kind]
    : ['services', service.id, 'standby']

const asWritten = (time: number): string => printDuration(Math.round(time))

/** Halves the settings that a failover waits for, as far as the product allows. */
export function fasterFailover(service: Service): Setting[] {
  const { id } = service
  const lowered = ownersIn(service).flatMap(owner => {
    const value = loweredValueOf(owner)
    return value !== null && (owner.isCount || owner.value >= NOTABLE * lengthOf(service)) ? [{ owner, value }] : []
  })
  if (lowered.length === 0) return []
  const keys = lowered.map(
    ({ owner, value }) =>
      `${owner.setting === 'detector' ? 'timeout' : owner.setting} ${owner.isCount ? value : formatRounded(value)}`,
  )
  return [
    {
      kind: 'failover',
      what: `${id}: a shorter failover`,
      names: [id],
      instruction: cuttingFailover(id, keys),
      together: { name: id, plurals: ['services'], instruction: parts => `Halve the failover time of ${parts}` },
      edits: draft => lowered.flatMap(({ owner, value }) => changing(draft, service, owner, value)),
    },
  ]
}

function changing(draft: Draft, service: Service, owner: Owner, value: number): ScenarioEdit[] {
  const set = (key: string, text: string): ScenarioEdit => ({ path: [...blockOf(service), key], value: text })
  const factor = value / owner.value
  const monitor = monitorOf(service)
  if (owner.setting === 'detector' && monitor !== undefined) {
    const faster = set('heartbeat', asWritten(factor * monitor.heartbeat))
    // Other detectors count heartbeats.
    if (monitor.detector.kind !== 'timeout') return [faster]
    const timeout = set('detector', `{ timeout: ${asWritten(value)} }`)
    return value < FEWEST_BEATS * monitor.heartbeat ? [timeout, faster] : [timeout]
  }
  // A time that the file states keeps its distribution, and so does the default range of an election timeout.
  const range = owner.silence?.(factor)?.timeout
  // Where a product adds a random time to a single setting, the range has another mean than the setting.
  const isRange = range?.kind === 'uniform' && Math.abs(mean(range) - value) <= 1
  const time = isRange ? `${asWritten(range.low)}..${asWritten(range.high)}` : asWritten(value)
  const edit = set(owner.setting, owner.isCount ? `${value}` : time)
  const others = Object.entries(owner.along?.(value) ?? {}).map(([key, other]) => set(key, asWritten(other)))
  return [...(draft.scaling([edit.path], factor) ?? [edit]), ...others]
}

/** A standby of services that fails over before a member has ended its own failover does so for nothing. */
export function longerTimeout(scenario: Scenario, service: Service): Setting[] {
  const { id, of = [], standby } = service
  if (standby === undefined) return []
  const inside = of.flatMap(member => neededBy(scenario, member)).map(s => scenario.services[s])
  const [slowest] = inside.sort((a, b) => lengthOf(b) - lengthOf(a))
  const now = ownersOf(service).detect!.value
  if (lengthOf(slowest) <= now) return []
  // A third more leaves room for the steps that no setting owns.
  const least = (4 * lengthOf(slowest)) / 3
  const unit = least > MINUTE ? MINUTE : SECOND
  const timeout = Math.ceil(least / unit) * unit
  return [
    {
      kind: 'timeout',
      what: `${id}: a longer timeout`,
      names: [id, slowest.id],
      instruction: `Let ${id} wait for the failover of ${slowest.id} (timeout ${formatRounded(timeout)})`,
      edits: () => [{ path: [...blockOf(service), 'detector'], value: `{ timeout: ${asWritten(timeout)} }` }],
    },
  ]
}

/** A detector that tolerates one more lost heartbeat, or a timeout of a protocol that is twice as long. */
export function patientDetector(service: Service): Setting[] {
  const { id } = service
  const { detect } = ownersOf(service)
  const monitor = monitorOf(service)
  const setting = (figure: string, edits: Setting['edits']): Setting[] => [
    {
      kind: 'timeout',
      what: `${id}: a more patient detector`,
      names: [id],
      instruction: `Make the detector of ${id} more patient (${figure})`,
      edits,
    },
  ]
  if (detect === undefined) return []
  if (detect.setting !== 'detector' || monitor === undefined) {
    const value = 2 * detect.value
    const figure = `${detect.setting} ${detect.isCount ? value : formatRounded(value)}`
    return setting(figure, draft => changing(draft, service, detect, value))
  }
  const { heartbeat, detector } = monitor
  const path = [...blockOf(service), 'detector']
  if (detector.kind === 'phi') {
    const value = `${2 * detector.threshold}`
    return setting(`threshold ${value}`, () => [{ path: [...path, 'phi', 'threshold'], value }])
  }
  // Half a heartbeat more keeps jitter from deciding whether the last one counts.
  if (detector.kind === 'missed') {
    const grace = detector.grace || heartbeat / 2
    const value = `{ missed: ${detector.beats + 1}, grace: ${asWritten(grace)} }`
    return setting(`missed ${detector.beats + 1}, grace ${formatRounded(grace)}`, () => [{ path, value }])
  }
  const timeout = (Math.floor(detect.value / heartbeat) + 1.5) * heartbeat
  return setting(`timeout ${formatRounded(timeout)}`, () => [{ path, value: `{ timeout: ${asWritten(timeout)} }` }])
}

export function fasterManualFailover({ id, manual }: Service): Setting[] {
  if (manual === undefined) return []
  return [
    {
      kind: 'delay',
      what: `${id}: manual failover in half the time`,
      names: [id],
      instruction: `Fail ${id} over by hand ${halved(mean(manual.time))}`,
      edits: draft => draft.scaling([['services', id, 'standby', 'manual']], 0.5),
    },
  ]
}
