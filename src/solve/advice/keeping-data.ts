/** Changes that lose fewer writes, and what they cost in availability. */
import { mean } from '../../base/distributions/index.js'
import { nearly } from '../../base/numerics/index.js'
import { formatRounded } from '../../base/units/index.js'
import { isProven, type LossAdvice, type LossChange, limitsLosses, type ScenarioEdit } from '../../results/index.js'
import { quorumsOverlap } from '../../scenario/consistency/index.js'
import {
  type Draft,
  gainsBareMembers,
  hasPrimary,
  refusesStale,
  replicationOf,
  type Scenario,
  type Service,
  standbyOf,
  whyFailoversKeepWrites,
} from '../../scenario/index.js'
import { AnalysisLimitError } from '../bdd/index.js'
import {
  figuresOfLosses,
  leftOutOf,
  lossFor,
  type Model,
  serviceBounds,
  whyLagIsNeeded,
  whyWritersAreCutOff,
} from '../model/index.js'
import { mayTickForData } from './checked-targets.js'
import { halved } from './instructions.js'
import { productSettingsOf } from './product-settings.js'
import { downtimeTarget } from './targets.js'

const MOST_CHANGES = 3

interface Option {
  readonly instruction: string
  readonly draft: Draft
  readonly edits: readonly ScenarioEdit[]
}

/** Factors on a time between copies. A smaller one would need another way of copying. */
const OFTENER = [1 / 2, 1 / 4, 1 / 8, 1 / 16]

/** @param allowed the share of the loss that the targets allow */
export function lossOptions(service: Service, draft: Draft, allowed = 1): Option[] {
  const { id, replication, backup } = service
  const scaled = (path: string[], factor: number, instruction: string): Option[] => {
    const edits = draft.scaling([['services', id, ...path]], factor)
    return edits === null ? [] : [{ instruction, draft, edits }]
  }
  const enough = OFTENER.find(factor => factor <= allowed) ?? 0.5
  const oftener = (block: string, every: number, what: string): Option[] =>
    [...new Set([enough, 0.5])].flatMap(factor =>
      scaled(
        [block, 'every'],
        factor,
        `${what} every ${formatRounded(factor * every)} instead of ${formatRounded(every)}`,
      ),
    )
  const { batches, lag } = replication ?? {}
  return [
    ...(replication !== undefined && hasPrimary(service) ? copyingOptions(service, draft) : []),
    ...(batches === undefined ? [] : oftener('replication', batches.every, `Ship a snapshot of ${id}`)),
    ...(lag === undefined
      ? []
      : scaled(['replication', 'lag'], 0.5, `Copy the writes of ${id} ${halved(mean(batches?.lag ?? lag))}`)),
    ...(backup === undefined ? [] : oftener('backup', backup.every, `Back ${id} up`)),
  ]
}

function copyingOptions(service: Service, draft: Draft): Option[] {
  const ofProduct = productSettingsOf(service, draft)
  if (ofProduct !== null) return ofProduct.map(setting => ({ draft, ...setting }))
  const { id, of } = service
  const { copies, acks, minAcks, fallBack, batches } = replicationOf(service)
  // No write can wait for a snapshot.
  const canWait = batches === undefined
  const set = (key: string, value: string | null): ScenarioEdit => ({
    path: ['services', id, 'replication', key],
    value,
  })
  const safe = copies > 3 ? 'majority' : '2'
  const noFallBack = fallBack === undefined ? [] : [set('fall-back', null), set('min-acks', null)]
  const isStandby = standbyOf(service) !== null
  const [group, ...others] = of === undefined ? draft.groupsOf(id) : []
  const all: ((Omit<Option, 'draft'> & { readonly draft?: Draft }) | false)[] = [
    isStandby &&
      !refusesStale(service) && {
        instruction: 'Promote no stale member (stale: refuse)',
        edits: [{ path: ['services', id, 'standby', 'stale'], value: 'refuse' }],
      },
    canWait &&
      2 * acks <= copies && {
        instruction: `Wait for replicas (acks: ${safe})`,
        edits: [set('acks', safe), ...noFallBack],
      },
    2 * acks > copies &&
      2 * minAcks <= copies &&
      (copies === 2
        ? { instruction: 'Remove the fall-back', edits: noFallBack }
        : { instruction: `Limit the fall-back (min-acks: ${safe})`, edits: [set('min-acks', safe)] }),
    canWait &&
      copies === 2 &&
      isStandby &&
      group !== undefined &&
      others.length === 0 && {
        instruction: `Add a third ${group} node, with ${fallBack === undefined ? 'acks: 2' : 'no fall-back'}`,
        draft: draft.withNode(group, id, 1),
        edits: [set('acks', '2'), ...noFallBack],
      },
  ]
  return all.flatMap(one => (one === false ? [] : [{ draft, ...one }]))
}

/** Undefined if no change is known. */
export function adviceOnLosses(model: Model, s: number, draft: Draft | null): LossAdvice | undefined {
  const { scenario } = model
  const service = scenario.services[s]
  if (draft === null || !service.replication || !hasPrimary(service)) return undefined
  const targets = scenario.expectations.filter(one => one.subject === service.id && limitsLosses(one))
  const lostIn = (one: Model): number | null => figuresOfLosses(one, s).losses?.time.value ?? null
  const downIn = (one: Model): number | null => (leftOutOf(one, s).length > 0 ? null : one.total(s))
  try {
    const before = lostIn(model)
    const shares = targets.map(target => {
      const found = lossFor(model, s, target)
      return typeof found === 'string' || !found?.high ? 1 : target.threshold / found.high
    })
    const changes = lossOptions(service, draft, Math.min(1, ...shares)).flatMap(
      ({ instruction, draft: from, edits }): LossChange[] => {
        const read = from.withEdits(edits)
        const after = read && model.changed(read.scenario, model.tuning)
        const time = after && figuresOfLosses(after, s).losses?.time
        if (!read || !after || !time || (before !== null && time.value > 0.9 * before && time.high !== 0)) return []
        const mayLoseMore =
          whyLagIsNeeded(read.scenario, { metric: 'lost-writes', subject: service.id }) !== null ||
          whyWritersAreCutOff(read.scenario, s) !== null
        const meets = targets.every(target => {
          const found = lossFor(after, s, target)
          const high = typeof found === 'string' ? null : (found?.high ?? null)
          return (
            isProven({ ...target, unit: 'count' }, high) &&
            !mayLoseMore &&
            mayTickForData(read.scenario, s, 'lost-writes')
          )
        })
        const isBound = downIn(after) === null
        const unavailability = isBound ? serviceBounds(after, s).high : after.total(s)
        const target = downtimeTarget(scenario, s)
        const isTooLow = target !== null && !target.isMetBy(after.total(s))
        const remaining = time.high === 0 ? 0 : before && time.value > 0 ? time.value / before : null
        return [
          {
            instruction,
            remaining: mayLoseMore && remaining === 0 ? null : remaining,
            meets,
            unavailability,
            ...(isBound && { isBound }),
            ...(isTooLow && { isTooLow }),
            edits: read.draft.edits,
          },
        ]
      },
    )
    const rank = ({ meets, isTooLow }: LossChange): number => (meets ? 0 : 2) + (isTooLow ? 1 : 0)
    changes.sort((a, b) => rank(a) - rank(b) || nearly(a.unavailability ?? 1) - nearly(b.unavailability ?? 1))
    return changes.length === 0 ? undefined : { before: downIn(model), changes: changes.slice(0, MOST_CHANGES) }
  } catch (error) {
    if (error instanceof AnalysisLimitError) return undefined
    throw error
  }
}

/** Whether a change for the sake of availability ends a guarantee on writes or reads, or has none for a further member. */
export const weakensData = (after: Scenario, before: Scenario): boolean =>
  before.services.some((service, s) => {
    const changed = after.services[s]
    // The reads of a service are missing where a design was not read again.
    if (changed === undefined) return false
    if (gainsBareMembers(changed, service)) return true
    if (service.replication === undefined || changed.replication === undefined) return false
    const losesWrites = whyFailoversKeepWrites(service) !== null && whyFailoversKeepWrites(changed) === null
    return losesWrites || (quorumsOverlap(service.replication) && !quorumsOverlap(changed.replication))
  })
