import { say, words } from '../../base/diagnostics/index.js'
import { constant, type Distribution, exponential, mean } from '../../base/distributions/index.js'
import { parseDuration } from '../../base/units/index.js'
import type { FailureMode, Repair } from '../scenario.js'
import { mapOf, refine } from '../shape/collection.js'
import { lifetime, orNever, time } from '../shape/distribution.js'
import { type KeyFields, maybe, object, preset } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import { atMostOne, type KeyRule, needs } from '../shape/rule.js'
import { choice, flag, positiveNumber } from '../shape/scalar.js'
import { type Located, located, named, type Shape } from '../shape/shape.js'
import { upPerDown, upTime } from '../shape/up-time.js'
import type { Tree } from '../text/tree.js'
import { crewKey } from './crews.js'
import { detect } from './pagers.js'
import { warningFields, warningRule } from './warnings.js'

/** What `mttr: 0s` gives. It needs a crew or spares, because otherwise the part would never be down. */
export const noRepairTime: Distribution = constant(0)

function isZero(tree: Tree): boolean {
  const parsed = tree.kind === 'scalar' ? parseDuration(tree.text) : null
  return parsed?.ok === true && parsed.value === 0
}

const repairTime: Shape<Distribution> = {
  ...lifetime,
  read: (tree, reading) => (isZero(tree) ? noRepairTime : lifetime.read(tree, reading)),
  complete: tree => (isZero(tree) ? time : lifetime).complete(tree),
}

/** A repair as it is read. `withPagers` replaces the name of a pager. */
export interface RepairBody extends Repair {
  readonly pager?: Reference
}

/** The phases of a repair. */
export const repair: Shape<RepairBody> = named('repair', () =>
  refine(
    object({
      detect: preset(detect, '0s', 'time until the failure is detected, or the detector whose page it waits for'),
      diagnose: preset(time, '0s', 'time until the cause is known'),
      repair: preset(time, '0s', 'time of the repair itself'),
      restore: preset(time, '0s', 'time until it serves again: reboot, reload, copy data back'),
    }),
    ({ detect: { law: distribution, pager }, ...phases }) => ({
      detect: distribution,
      ...phases,
      ...(pager !== null && { pager }),
    }),
  ),
)

/** Many short outages and a few long ones have the same availability, but break different months and quorums. */
const needsRepairTime: KeyRule = {
  ...needs('availability', ['mttr', 'repair']),
  check(present, _tree, reading) {
    const entry = present.get('availability')
    const mttr = present.get('mttr')?.value
    if (entry !== undefined && mttr?.kind === 'scalar' && /^never$/i.test(mttr.text)) {
      report(reading, 'S110', entry.keyPlace, say`a part without repair has no ${'availability'}${inWhere(reading)}`, {
        help: [words('write its mean life as `mtbf`')],
      })
    }
    if (entry === undefined || present.has('mttr') || present.has('repair')) return
    report(reading, 'S102', entry.keyPlace, say`${'availability'} needs ${'mttr'} or ${'repair'}${inWhere(reading)}`, {
      help: [words('an availability does not say how long outages last: add their mean length, such as `mttr: 30m`')],
    })
  },
}

export const failureRules: readonly KeyRule[] = [
  atMostOne(['mttr', 'repair']),
  atMostOne(['mtbf', 'availability']),
  needs('mtbf', ['mttr', 'repair']),
  needsRepairTime,
  needs('mttr', ['mtbf', 'availability']),
  needs('repair', ['mtbf', 'availability']),
]

const agingAbout = 'whether it ages only while it is powered and up, or all the time'

/** Keys that nodes, domains and additional failure modes have in common. */
export const failureFields = {
  mtbf: maybe(upTime, 'mean up time, the distribution of up times, or a rate such as `2/y`', {
    misspellings: ['lifetime', 'mttf', 'mean-time-between-failures', 'failure-rate', 'rate', 'afr'],
  }),
  availability: maybe(located(upPerDown), 'share of time without this failure, instead of `mtbf`', {
    misspellings: ['sla', 'slo', 'uptime'],
  }),
  mttr: maybe(located(orNever(repairTime)), 'mean time to repair, the distribution of repair times, or `never`', {
    misspellings: ['recovery', 'mean-time-to-repair'],
  }),
  repair: maybe(located(repair), 'the phases of the repair, instead of `mttr`'),
  crew: crewKey('the crew that the repair waits for; that of a node or domain is the default for its `failures`'),
  aging: preset(choice(['while-up', 'always']), 'while-up', agingAbout),
} satisfies KeyFields

/** The effect of a failure as the file has it. `erase` is a crash, or a loss of power, that also destroys data. */
export type WrittenEffect = FailureMode['effect'] | 'erase'

/** Whether nodes or domains can fail with each effect. */
const owners: Readonly<Record<WrittenEffect, 'node' | 'domain' | 'both'>> = {
  crash: 'node',
  pause: 'node',
  slow: 'node',
  'kill-process': 'node',
  'stop-process': 'node',
  'hang-process': 'node',
  power: 'domain',
  network: 'domain',
  erase: 'both',
}
/** The effects with which nodes or domains can fail. */
export const effectsOf = (owner: 'node' | 'domain') =>
  choice((Object.keys(owners) as WrittenEffect[]).filter(effect => [owner, 'both'].includes(owners[effect])))

const nodeFailure = object(
  {
    ...failureFields,
    effect: preset(effectsOf('node'), 'crash', 'the effect on the node; `erase` is a crash that destroys its data'),
    factor: preset(positiveNumber(), 10, 'slowdown factor, for the effect `slow`'),
    ...warningFields,
    spare: maybe(located(flag), 'whether the repair takes one of the `spares` of the node; by default a crash does', {
      misspellings: ['spares'],
    }),
  },
  [...failureRules, needs('factor', ['effect']), warningRule],
)

const domainFailure = object(
  {
    ...failureFields,
    effect: preset(effectsOf('domain'), 'power', 'whether the nodes inside crash, are disconnected or lose their data'),
  },
  failureRules,
)

export const nodeFailures = mapOf('failure', nodeFailure)
export const domainFailures = mapOf('failure', domainFailure)

/** The keys that determine the length of a repair. */
export interface Repairing {
  readonly mttr: Located<Distribution> | null
  readonly repair: Located<RepairBody> | null
}

/** `mttr` is short for a repair with a single phase. */
export function repairOf({ mttr, repair }: Repairing): RepairBody {
  const none = constant(0)
  return repair?.value ?? { detect: none, diagnose: none, repair: mttr?.value ?? none, restore: none }
}

/** The keys that determine how often a part fails. */
export interface Ageing extends Repairing {
  readonly mtbf: Distribution | null
  readonly availability: Located<number> | null
}

/** The mean time of all phases of a repair. */
export function meanRepairOf(body: Repairing): number {
  const { detect, diagnose, repair, restore } = repairOf(body)
  return mean(detect) + mean(diagnose) + mean(repair) + mean(restore)
}

/** The distribution of up times; null for a part that never fails, and for an availability that gives none. */
export function upTimeOf(body: Ageing): Distribution | null {
  if (body.availability === null) return body.mtbf
  const up = meanRepairOf(body) * body.availability.value
  return up >= 1 && Number.isFinite(up) ? exponential(up) : null
}
