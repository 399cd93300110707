import type { FidelityResult, Note } from '../../../results/index.js'
import { type Scenario, unsampled } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import type { StudyTrials } from './study-trials.js'

/** The leapt share of the simulated time, and the treatment of each group that exchanges heartbeats. */
export function fidelityOf({ plan, trials }: StudyTrials, timeOnly: boolean): FidelityResult {
  const { fidelity: mode } = plan.scenario
  const simulated = trialCount(trials) * plan.to
  const groups = plan.groups.map(({ id, label, treatment, why, neglected }, g) => {
    const leapt = trials.reduce((sum, trial) => sum + trial.groups[g].leapt, 0)
    const leaps = trials.reduce((sum, trial) => sum + trial.groups[g].leaps, 0)
    const how =
      mode === 'full'
        ? { treatment: 'simulated' as const, why: 'full fidelity', neglected: 0 }
        : { treatment, why, neglected: trialCount(trials) * neglected }
    return { id, label, ...how, leapt: share(leapt, simulated), leaps, time: leapt }
  })
  const leapt = groups.length === 0 ? 0 : groups.reduce((sum, group) => sum + group.time, 0) / groups.length
  return {
    mode,
    timeOnly,
    simulated,
    leapt: groups.length === 0 ? null : share(leapt, simulated),
    byMessage: groups.length === 0 ? null : simulated - leapt,
    leaps: groups.reduce((sum, group) => sum + group.leaps, 0),
    groups: groups.map(({ time: _, ...group }) => group),
  }
}

const share = (part: number, whole: number): number => (whole > 0 ? part / whole : 0)

/** Whether a part of a trial can be leapt over. */
export const mayLeap = ({ scenario, groups, sampling }: Plan): boolean =>
  sampling !== null || (scenario.fidelity === 'leap' && groups.some(group => group.treatment !== 'simulated'))

/** Whether every request is simulated although a sample would do. */
export const maySample = (scenario: Scenario): boolean =>
  scenario.traffic === undefined && scenario.workloads.length > 0 && unsampled(scenario).length === 0

/**
 * Notes on what leaping leaves out in this number of trials, and on groups that cannot be leapt over. With full
 * fidelity there are none.
 */
export function fidelityNotes({ scenario, groups }: Plan, trials: number): Note[] {
  if (scenario.fidelity === 'full') return []
  const neglected = groups.filter(group => group.treatment === 'neglected')
  const expected = trials * neglected.reduce((sum, group) => sum + group.neglected, 0)
  const rest = `false suspicions neglected, ${expected.toPrecision(1)} expected in all trials`
  return [
    ...(neglected.length === 0 ? [] : [note('R407', `${named(neglected)}: ${rest}`)]),
    ...obstacleNotes({ scenario, groups }),
  ]
}

export const obstacleNotes = (plan: Pick<Plan, 'scenario' | 'groups'>): Note[] =>
  leapObstacles(plan).map(message => note('R408', message))

/** The groups that cannot be leapt over, joined by reason, and the health checks of balancers. */
export function leapObstacles({ scenario, groups }: Pick<Plan, 'scenario' | 'groups'>): string[] {
  if (scenario.fidelity === 'full') return []
  const simulated = groups.filter(group => group.treatment === 'simulated')
  const reasons = [...new Set(simulated.map(group => group.why))]
  const checking = scenario.services.filter(({ balancer }) => balancer?.check !== undefined && !scenario.traffic)
  return [
    ...reasons.map(why => {
      const alike = simulated.filter(group => group.why === why)
      return `${named(alike)}: simulated message by message, because ${why}`
    }),
    ...(checking.length === 0 ? [] : [`${named(checking.map(checksOf))}: simulated one by one, like requests`]),
  ]
}

const checksOf = ({ id }: { readonly id: string }) => ({ label: `health checks of ${id}` })

/** Maximum number of names in a note. */
const mostNamed = 5

export function named(groups: readonly { readonly label: string }[]): string {
  const labels = groups.slice(0, mostNamed).map(group => group.label)
  return labels.join(', ') + (groups.length > mostNamed ? ` and ${groups.length - mostNamed} more` : '')
}

const note = (code: string, message: string): Note => ({ code, severity: 'note', message })
