/** Queues have no formula for their equilibrium. With `start: steady`, their past is simulated before each trial. */
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { WEEK, YEAR } from '../../base/units/index.js'
import type { Scenario } from '../scenario.js'
import { memoryOf } from './common-causes.js'
import type { Crew } from './crews.js'
import { meanWorkOf, offeredLoadOf, type RepairLoad, repairLoadsOf, timePerJob } from './repair-loads.js'

/** After so many relaxation times, a share of e^-10 of the start is left. */
const RELAXATIONS = 10

const LONGEST_RUN_IN = 200 * YEAR
const MOST_JOBS = 1_000_000

const greatest = (values: readonly number[]): number => values.reduce((most, value) => Math.max(most, value), 0)

/**
 * The length of the simulated past; 0 if nothing waits. It is ten relaxation times of the slowest queue, after the time
 * that hardly any repair or delivery outlasts. With hours it is whole weeks, so that it ends on the right day.
 */
export function runInOf(scenario: Scenario, loads = repairLoadsOf(scenario)): number {
  const { crews = [], spares = [], faults } = scenario
  if (loads.length === 0) return 0
  const stepsOf = ({ detect, work, spares: stock }: RepairLoad) => [
    detect,
    ...work,
    ...(stock === undefined ? [] : [spares[stock].restock]),
  ]
  if (loads.some(load => stepsOf(load).some(distribution => mean(distribution) === Infinity))) return Infinity
  const relaxations = [
    ...crews.map((crew, c) =>
      relaxationOf(
        crew,
        loads.filter(load => load.crew === c),
      ),
    ),
    ...spares.map(({ restock }) => mean(restock)),
  ]
  const length = Math.ceil(
    1 + RELAXATIONS * greatest(relaxations) + greatest(loads.map(load => memoryOf(stepsOf(load)))),
  )
  const hasHours = [
    ...crews.map(crew => crew.onCall ?? crew),
    ...faults.map(({ when }) => (when.kind === 'at' ? { ...when.recurs } : when)),
  ].some(({ hours }) => hours !== undefined)
  return hasHours ? (Math.ceil(length / WEEK) + 1) * WEEK : length
}

/**
 * That of M/M/1 with the work of the largest failure as its service time: that time over (1 − √load)². It is at most
 * the time to repair everything at once.
 */
function relaxationOf(crew: Crew, loads: readonly RepairLoad[]): number {
  const times = loads.map(load => (load.mostJobs * timePerJob(crew, meanWorkOf(load))) / crew.count)
  const backlog = sum(loads.map(({ ids }, i) => ids.length * times[i]))
  const slack = 1 - Math.sqrt(offeredLoadOf(crew, loads))
  return slack > 0 ? Math.min(backlog, greatest(times) / (slack * slack)) : backlog
}

/** Says why the past of the queues cannot be simulated; null if it can. */
export function obstacleToRunIn(scenario: Scenario): string | null {
  const loads = repairLoadsOf(scenario)
  const length = runInOf(scenario, loads)
  if (length > LONGEST_RUN_IN) return 'the queues for crews and spares need more than 200 years to settle'
  const jobs = sum(loads.map(({ ids, jobs, life }) => (ids.length * jobs * length) / mean(life)))
  return jobs > MOST_JOBS ? 'the queues for crews and spares need more than 1,000,000 failures to settle' : null
}
