/**
 * The rate and the share of time of each fault, in trials and in the long run. A random fault is an alternating renewal
 * process: with the mean life m and the mean repair r, the long run has the rate 1 / (m + r) and the share r / (m + r).
 * Trials that start with new parts can have other figures, which `chanceOf` computes.
 */
import { constant, type Distribution, exponential } from '../../../base/distributions/index.js'
import { failuresBy, meanRepair } from '../../../base/distributions/renewal/index.js'
import { isUncertain, responsesOf, type Scenario, thinned } from '../../../scenario/index.js'
import {
  chanceOf,
  lateLife,
  lifeBeyondTrials,
  type ShareAndRate,
  shareOfHoursIn,
} from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { bySize } from './by-chance.js'
import { byWarning } from './by-warning.js'
import type { FaultProcess } from './fault-process.js'
import { remembered } from './missed.js'

export const never: ShareAndRate = { rate: 0, share: 0 }

/**
 * The steps of a repair, with the response of its crew: of a crew on call, the slower one. The bound on long waits counts
 * only the time by which a response exceeds its mean, so the response itself must be among these steps.
 */
export function repairWithResponse({ crews }: Scenario, { repair, crew }: FaultProcess['source']): Distribution[] {
  return repair.map(({ law: distribution, waits }) => {
    if (waits !== 'crew') return distribution
    const { onCall, response = distribution } = crews![crew!]
    return onCall === undefined ? response : responsesOf(onCall).slower
  })
}

const timings = remembered<FaultProcess[]>()

/** How often each fault strikes, in trials and in the long run. */
export function faultProcessesOf(plan: Plan): FaultProcess[] {
  const { scenario, sources } = plan
  const { horizon, start } = scenario
  return timings(plan, '', () => {
    const durations = new Map(scenario.faults.map(({ id, duration }) => [id, duration]))
    const texts = new Map<object, string>()
    const textOf = (distribution: object): string => {
      if (!texts.has(distribution)) texts.set(distribution, JSON.stringify(distribution))
      return texts.get(distribution)!
    }
    const known = new Map<string, Pick<FaultProcess, 'trials' | 'longRun' | 'ended'>>()
    const withRates = sources.flatMap((source): FaultProcess[] => {
      const { lifetime, times, recurs, effect, node, domain, id } = source
      const repair = repairWithResponse(scenario, source)
      const length = (lifetime === null && durations.get(id)) || repair[0]
      const life =
        lifetime ?? (recurs ? lifeBeyondTrials({ times, recurs }, length, horizon) : lateLife(times, length, horizon))
      if (life === null) return []
      const cycle = { life: thinned(life, source.probability), repair, hours: source.begins?.hours }
      const owner = node >= 0 ? 'node' : domain >= 0 ? 'domain' : `fault ${id}`
      const distributions = [life, ...repair].map(textOf)
      const kind = [
        owner,
        effect.kind,
        'factor' in effect && effect.factor,
        source.crew,
        source.spares,
        ...distributions,
      ].join()
      if (!known.has(kind)) {
        const trials = lifetime === null ? never : chanceOf(scenario, cycle, 'trials')
        // A fault of the mean length ends within the trial only if it begins by this time.
        const latestStart = Math.max(0, horizon - meanRepair(cycle))
        const openShare = shareOfHoursIn(horizon, cycle.hours)
        const ended =
          lifetime === null
            ? 0
            : start === 'new'
              ? openShare * failuresBy(cycle, latestStart)
              : trials.rate * latestStart
        known.set(kind, { trials, longRun: chanceOf(scenario, cycle, 'long run'), ended })
      }
      return [{ source, cycle, kind, ...known.get(kind)! }]
    })
    return [...withRates, ...atGivenTimes(plan).filter(({ source }) => isUncertain(source))]
      .flatMap(bySize)
      .flatMap(byWarning(plan))
  })
}

/** Faults that are certain to come at given times. They may meet those that strike by chance. */
export const scheduledFaultsOf = (plan: Plan): FaultProcess[] =>
  atGivenTimes(plan).filter(({ source }) => !isUncertain(source))

/** n times in a trial, each with the probability p, count as the rate n p / horizon. */
function atGivenTimes({ sources, scenario }: Plan): FaultProcess[] {
  const { horizon } = scenario
  return sources.flatMap((source): FaultProcess[] => {
    const ended = (source.probability ?? 1) * source.times.filter(time => time < horizon).length
    if (ended === 0) return []
    const life = (isUncertain(source) ? exponential : constant)(horizon / ended)
    const cycle = { life, repair: repairWithResponse(scenario, source) }
    const trials = { rate: ended / horizon, share: Math.min(1, (ended * meanRepair(cycle)) / horizon) }
    return [{ source, cycle, trials, longRun: trials, ended, kind: `scheduled ${source.id}` }]
  })
}
