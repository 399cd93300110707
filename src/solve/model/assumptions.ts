import { formatRounded, inPercent } from '../../base/units/index.js'
import { type Note, notesOnComparing, notesOnErrors } from '../../results/index.js'
import { writtenServices } from '../../scenario/index.js'
import type { ManualDowntime } from './failover/delays.js'
import { notesOnPages } from './failover/page-delays.js'
import { unelectableTimeOf } from './failover/unelectable.js'
import type { Model } from './model.js'
import type { Stall } from './replication/strikes.js'

/** A value counts as exact while each assumption in the notes changes it by at most this share. */
export const TOLERANCE = 0.01
/** An error that leaves room for others within the tolerance, and one that is not worth a note. */
export const WELL_BELOW_TOLERANCE = TOLERANCE / 10
export const FAR_BELOW_TOLERANCE = TOLERANCE / 100

/** Notes on the assumptions of the answer, and on what it leaves out. */
export function assumptionsOf(model: Model): Note[] {
  return [
    ...longRun(model),
    ...interruptedAgeing(model),
    ...boots(model),
    ...endless(model),
    ...failovers(model),
    ...unelectable(model),
    ...notesOnPages(model),
    ...notesOnErrors(model.scenario),
    ...retries(model),
    ...notesOnComparing(model.scenario),
  ]
}

const note = (code: string, message: string): Note => ({ code, severity: 'note', message })

function retries({ scenario: { services, workloads } }: Model): Note[] {
  const keys = [
    ...(services.some(({ errors }) => errors !== undefined) ? ['`errors` of services'] : []),
    ...(workloads.some(({ backOff }) => backOff !== undefined) ? ['`back-off`'] : []),
    ...(workloads.some(({ retryBudget }) => retryBudget !== undefined) ? ['`retry-budget`'] : []),
  ]
  return keys.length === 0 ? [] : [note('R461', `formulas do not check ${keys.join(', ')}; use \`nines run\``)]
}

function longRun({ hasDependence }: Model): Note[] {
  const how = hasDependence
    ? 'with Markov chains for crews, spares and dormancy; otherwise'
    : 'from mean lifetimes and mean repairs;'
  return [note('R421', `long-run shares of time, ${how} parts fail and are repaired independently`)]
}

/**
 * Causes that keep a part down are assumed to have exponential lives, and parts that they keep down together to fail
 * independently. In either case the repairs of a part continue while the others are down. The share of this time is not
 * known exactly, only that it is near the share of all time.
 */
function interruptedAgeing(model: Model): Note[] {
  const ageingShare = leastAgeingShare(model)
  if (ageingShare === 1 || ageingShare === 0) return []
  return [
    note(
      'R422',
      `parts do not age while something else keeps them down; if that is not random, or stops several of them together, the downtime of each is off by at most ${inPercent(1 / ageingShare - 1, 2)} %`,
    ),
  ]
}

/** The smallest share of time in which a part ages. */
export const leastAgeingShare = ({ components }: Model): number =>
  components.reduce((least, c) => (c.rate > 0 ? Math.min(least, c.ageingShare) : least), 1)

/** Nodes boot for different times after a common failure. This bounds the effect on the unavailability of service `s`, or of any. */
export function bootError(model: Model, s?: number): number {
  const { scenario, components } = model
  if (scenario.nodes.every(({ boot }) => boot.kind === 'constant')) return 0
  const services = s === undefined ? scenario.services : model.needed(s).map(n => scenario.services[n])
  const shared = components.filter(({ effect }) => effect.kind === 'stop' && effect.nodes.length > 1)
  const off = services.map(({ members }) => {
    const booting = new Set(members.filter(n => scenario.nodes[n].boot.kind !== 'constant'))
    if (booting.size < 2) return 0
    return shared.reduce((sum, { effect, unavailability, repairing, ageingShare }) => {
      const together = effect.kind === 'stop' ? effect.nodes.filter(n => booting.has(n)).length : 0
      return together < 2 ? sum : sum + (together - 1) * ageingShare * (unavailability - repairing)
    }, 0)
  })
  return Math.max(0, ...off)
}

function boots(model: Model): Note[] {
  const most = bootError(model)
  if (most === 0) return []
  const random = model.scenario.nodes.filter(({ boot }) => boot.kind !== 'constant')
  const groups = [...new Set(random.map(({ group }) => group))].join(', ')
  return [
    note(
      'R423',
      `after a shared failure, nodes of ${groups} are assumed to boot equally long; the downtime of a service on several of them may differ by at most ${inPercent(most, 2)} % of the time`,
    ),
  ]
}

function endless({ components }: Model): Note[] {
  const names = (chosen: typeof components): string => chosen.map(component => component.label).join(', ')
  const immortal = components.filter(c => c.meanUp === Infinity && c.rate === 0 && c.unavailability === 0)
  const endless = components.filter(c => c.unavailability === 1 && c.meanDown === Infinity)
  return [
    ...(immortal.length === 0
      ? []
      : [note('R424', `${names(immortal)}: a lifetime without a finite mean counts as never failing`)]),
    ...(endless.length === 0
      ? []
      : [note('R424', `${names(endless)}: a repair without a finite mean counts as never ending`)]),
  ]
}

function unelectable(model: Model): Note[] {
  return writtenServices(model.scenario).flatMap(({ id }, s) => {
    const lost = unelectableTimeOf(model, s)
    if (lost === null) return []
    const share = `about ${inPercent(lost.estimate, 2)} % of the time, and at most ${inPercent(lost.most, 2)} %`
    return [note('R426', `${id}: it has no leader, and too few members to elect one, for ${share}`)]
  })
}

function describeManual(id: string, { fails, length }: ManualDowntime): string {
  const which = fails === 1 ? 'every failover waits' : `${inPercent(fails, 2)} % of failovers wait`
  return `${id}: ${which} for a person, for ${formatRounded(length)} on average or until the old primary is back`
}

function waiting(stalls: readonly Stall[]): string {
  const share = (of: 'estimate' | 'most'): number =>
    inPercent(
      Math.min(
        1,
        stalls.reduce((sum, stall) => sum + stall[of], 0),
      ),
      2,
    )
  return `for about ${share('estimate')} % of the time, and at most ${share('most')} %`
}

function failovers(model: Model): Note[] {
  return writtenServices(model.scenario).flatMap(({ id, standby }, s) => {
    const failover = model.failover(s)
    if (failover === null || 'why' in failover) return []
    const { terms, handBack, cutOff, handOvers, manual, stalls = [] } = failover.estimate

    const length = terms.reduce((sum, term) => sum + term.mean, 0)
    const sooner = failover.estimate.length < (1 - TOLERANCE) * length ? ', less if it returns sooner' : ''
    const alone = `${id}: its leader is cut off from the clients alone for ${inPercent(cutOff, 2)} % of the time; the other members still hear it, and none takes over`
    const warned = (length: number): string =>
      `${id}: a warning or a false alarm costs a hand-over of ${formatRounded(length)}, and an announced failure no failover; another member is assumed to be up and not warned`
    const back = handBack === 0 ? '' : `, and ${formatRounded(handBack)} when it hands back`
    const made = terms.map(term => `${term.what} ${formatRounded(term.mean)}`).join(' + ')

    return [
      note(
        'R425',
        `${id}: a failover of ${formatRounded(length)} (${made}) whenever ${standby === undefined ? 'its leader stops' : 'its active member is down for longer than the notice'}${sooner}${back}, to first order; verdicts allow for half and twice that duration`,
      ),
      ...(handOvers === undefined ? [] : [note('R474', warned(handOvers.length))]),
      ...(manual === undefined ? [] : [note('R472', describeManual(id, manual))]),
      ...(stalls.length > 0
        ? [note('R494', `${id}: beside its failovers, writes wait for replicas ${waiting(stalls)}`)]
        : []),
      ...(cutOff > 0 ? [note('R427', alone)] : []),
    ]
  })
}
