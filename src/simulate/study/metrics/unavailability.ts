import { log, pow } from '../../../base/numerics/index.js'
import type { Estimate } from '../../../results/index.js'
import { hasUncertainFaults } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import { aroundTheClock } from '../../tallies/index.js'
import { areEqual, type ServiceOrBatch, trialCount } from '../estimates/batch.js'
import * as estimates from '../estimates/index.js'
import { meanOutageOf } from '../estimates/objectives.js'
import { forcedOf, forcedShare } from '../forced/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { boundUnseenOutages, causes, hasUnevenHours, outagesAtAllHours, randomTimesOf } from '../unseen/index.js'
import { type Failing, failingOfDomain, failingOfNode, failingOfService, leastCertain } from './determined.js'
import { kindsOfDomains, kindsOfNodes } from './equivalent-nodes.js'
import { type RareCauses, rareAmong, withoutRare, withRare } from './rare.js'

const rareOutages = (study: StudyTrials, s: number): RareCauses =>
  rareAmong(study, boundUnseenOutages(study.plan, s), s)
const rareOfNode = (study: StudyTrials, n: number): RareCauses => rareAmong(study, causes.node(study.plan, n))
const rareOfDomain = (study: StudyTrials, d: number): RareCauses => rareAmong(study, causes.domain(study.plan, d))

/** The estimate without its interval if nothing is random. All trials must then have the same downtime. */
export function exactIfDetermined(
  { trials }: StudyTrials,
  failing: Failing,
  estimate: Estimate,
  downtimes: () => readonly number[],
): Estimate | null {
  if (failing === 'random') return null
  const all = downtimes()
  if (!areEqual(trials, all) || (failing === 'never' && all[0] > 0)) return null
  const method = failing === 'never' ? 'nothing can take it down' : 'nothing is random'
  return estimates.exactly(estimate.value, estimate.level, method)
}

/** An estimate that follows from the outages of service `s`, without its interval if those are not random. */
export function exactForService(study: StudyTrials, s: number, estimate: Estimate): Estimate | null {
  if (study.asRandom) return null
  return exactIfDetermined(study, failingOfService(study.plan, s), estimate, () =>
    summariesOf(study.trials, s).map(t => t.downtime),
  )
}

/** The same for MTTF, MTTR and MTBF. They are not known exactly if the end of the trials cuts off an outage. */
export function exactMeanForService(study: StudyTrials, s: number, estimate: Estimate): Estimate | null {
  return summariesOf(study.trials, s)[0].censored > 0 ? null : exactForService(study, s, estimate)
}

/** Time unavailability of a service, with the contribution of outages that are too rare for this number of trials. */
export function unavailability(study: StudyTrials, s: number, level: number): Estimate {
  const share = downShare(study, s, level)
  return study.plan.withoutMaintenance ? scaleToTimeOutsideMaintenance(share, summariesOf(study.trials, s)) : share
}

/** A share of all time as one of the time outside maintenance, whose length may vary from trial to trial. */
function scaleToTimeOutsideMaintenance(share: Estimate, summaries: readonly ServiceOrBatch[]): Estimate {
  const trials = summaries.map(({ measured, excluded }) => ({
    measured,
    downtime: excluded?.downtime ?? 0,
    failures: 1,
  }))
  const [{ downtime, measured }] = trials
  const excluded = areEqual(
    summaries,
    trials.map(trial => trial.downtime),
  )
    ? estimates.exactly(downtime / measured, share.level, '')
    : estimates.componentUnavailability(trials, share.level)
  const scaled = (end: 'value' | 'low' | 'high'): number => share[end] && Math.min(1, share[end] / (1 - excluded[end]))
  return { ...share, value: scaled('value'), low: scaled('low'), high: scaled('high') }
}

/** The downtime of a service as a share of all time. */
export function downShare(study: StudyTrials, s: number, level: number): Estimate {
  const forced = forcedOf(study, s)
  if (forced !== null) return forcedShare(study, forced, level)
  const summaries = summariesOf(study.trials, s)
  const seen = estimates.serviceUnavailability(summaries, meanOutageOf(study.plan, s), level)
  const exact = exactForService(study, s, seen)
  if (exact !== null) return exact
  const rare = rareOutages(study, s)
  const usual = withOverruns(study, s, withEqualTrials(study, s, seen), rare)
  return rare.unavailability === 0 ? usual : withRare(usual, commonUnavailability(study, s, rare, level).high, rare)
}

/**
 * A fault that nearly always happens, or a duration that nearly always has one value, may give all trials the same
 * downtime. They then show only that so large a share of all trials has it as the Clopper–Pearson interval allows.
 */
function withEqualTrials({ plan, trials }: StudyTrials, s: number, seen: Estimate): Estimate {
  const summaries = summariesOf(trials, s)
  const downtimes = summaries.map(t => t.downtime)
  if (seen.value === 0 || summaries.length < 2 || !areEqual(summaries, downtimes)) return seen
  const times = randomTimesOf(plan, neededBy(plan.scenario, s))
  const hasRandomTimes = failingOfService(plan, s) === 'random' && times.some(time => time.drawnFor !== 'request')
  if (!hasRandomTimes && !hasUncertainFaults(plan.scenario)) return seen
  const share = pow((1 - seen.level) / 2, 1 / trialCount(summaries))
  const low = Math.min(seen.low, seen.value * share)
  const high = Math.max(seen.high, Math.min(1, seen.value / share))
  return { ...seen, low, high, method: `${seen.method}; widened, because all trials were equal by chance` }
}

/**
 * A cause that trials have often may seldom reach the hours of a service, as a patch that overruns the night. If trials
 * lack it there, they should have had at most −ln(α / 2) of it, which is 3.7 at 95% (Garwood). The upper end has room for
 * so many of mean length, or for a long one. Where trials have seen it, their own interval is soon wider than that.
 */
function withOverruns(study: StudyTrials, s: number, seen: Estimate, { common }: RareCauses): Estimate {
  if (!hasUnevenHours(study.plan, s)) return seen
  const measured = total(summariesOf(study.trials, s), t => t.measured)
  const time = (measured * (study.assumedTrials ?? trialCount(study.trials))) / trialCount(study.trials)
  const count = -log((1 - seen.level) / 2)
  const room = common.reduce(
    (most, { share, rate, longest }) =>
      Math.max(most, Math.min(share, Math.max(rate > 0 ? (count * share) / rate : 0, longest) / time)),
    0,
  )
  const high = Math.min(1, seen.value + room)
  if (high <= seen.high) return seen
  return { ...seen, high, method: `${seen.method}; the upper end with outages that seldom reach the hours` }
}

/** The unavailability that requests and shards meet. It is that of all hours, whichever the service counts. */
export function ofAllHours(study: StudyTrials, s: number, level: number): Estimate {
  if (study.plan.scenario.services[s].hours === undefined) return unavailability(study, s, level)
  const all = summariesOf(study.trials, s).map(aroundTheClock)
  const parts = all.map(({ measured, downtime, outages }) => ({ measured, downtime, failures: outages }))
  const seen = estimates.componentUnavailability(parts, level, trialCount(study.trials))
  return widenForRareCauses(seen, rareAmong(study, outagesAtAllHours(study.plan, s), s))
}

/** The share of `downShare` without rare outages. */
export function commonUnavailability(study: StudyTrials, s: number, rare: RareCauses, level: number): Estimate {
  const summaries = withoutRare(study.plan, summariesOf(study.trials, s), rare)
  const longest = rare.common.reduce((most, kind) => Math.max(most, kind.share / kind.rate), 0)
  const never = longest === 0 && summaries.every(({ downtime }) => downtime === 0)
  return never
    ? estimates.exactly(0, level, 'nothing else takes it down')
    : withOverruns(study, s, estimates.serviceUnavailability(summaries, longest, level), rare)
}

export function nodeUnavailability(study: StudyTrials, n: number, level: number): Estimate {
  const summaries = study.trials.map(t => t.nodes[n])
  return completeNodeEstimate(study, n, estimates.componentUnavailability(summaries, level, trialCount(study.trials)))
}

export function domainUnavailability(study: StudyTrials, d: number, level: number): Estimate {
  const summaries = study.trials.map(t => t.domains[d])
  return completeDomainEstimate(study, d, estimates.componentUnavailability(summaries, level, trialCount(study.trials)))
}

const completeNodeEstimate = (study: StudyTrials, n: number, seen: Estimate): Estimate =>
  exactIfDetermined(study, failingOfNode(study.plan, n), seen, () => study.trials.map(t => t.nodes[n].downtime)) ??
  widenForRareCauses(seen, rareOfNode(study, n))

const completeDomainEstimate = (study: StudyTrials, d: number, seen: Estimate): Estimate =>
  exactIfDetermined(study, failingOfDomain(study.plan, d), seen, () => study.trials.map(t => t.domains[d].downtime)) ??
  widenForRareCauses(seen, rareOfDomain(study, d))

/**
 * Unavailabilities of all nodes, for comparison with each other. A node that an expectation names has an interval of
 * its own.
 */
export function nodeUnavailabilities(study: StudyTrials, level: number): Estimate[] {
  return estimates
    .unavailabilities(study.trials, t => t.nodes, kindsOfNodes(study.plan), level, trialCount(study.trials))
    .map((estimate, n) => completeNodeEstimate(study, n, estimate))
}

export function domainUnavailabilities(study: StudyTrials, level: number): Estimate[] {
  return estimates
    .unavailabilities(study.trials, t => t.domains, kindsOfDomains(study.plan), level, trialCount(study.trials))
    .map((estimate, d) => completeDomainEstimate(study, d, estimate))
}

/** Share of time in which the service is up but lacks a soft dependency. */
export function degradedShare(study: StudyTrials, s: number, level: number): Estimate {
  const summaries = summariesOf(study.trials, s)
  const seen = estimates.degradedShare(summaries, level)
  const involved = [s, ...study.plan.scenario.services[s].dependsOn.map(({ service }) => service)]
  const failing = leastCertain(involved.map(service => failingOfService(study.plan, service)))
  const exact = exactIfDetermined(study, failing, seen, () => summaries.map(t => t.degraded))
  if (exact !== null) return exact
  const rare = rareAmong(study, causes.degrading(study.plan, s))
  return widenForRareCauses(withOverruns(study, s, seen, rare), rare)
}

/** Such time is not recorded by cause. If there are common failures, rare ones are added to the whole observed time. */
const widenForRareCauses = (seen: Estimate, rare: RareCauses): Estimate =>
  withRare(seen, rare.common.length === 0 ? 0 : seen.high, rare)
