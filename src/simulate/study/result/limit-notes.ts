import type { Note } from '../../../results/index.js'
import {
  balancerInUse,
  findOwnPolicy,
  growthOfEjections,
  type Scenario,
  type Workload,
} from '../../../scenario/index.js'
import { talliesOf } from '../metrics/traffic.js'
import type { StudyTrials } from '../run/study-trials.js'

type LimitFinder = (study: StudyTrials, scenario: Scenario, workload: Workload) => string | null

const repeatedErrors: LimitFinder = ({ trials }, { services }, { service: s }) => {
  const { id, errors = [] } = services[s]
  // If only some members have errors, the requests do not cause them.
  const isOnAll = errors.length > 1 && errors.every(share => share > 0)
  if (!isOnAll || talliesOf(trials, s).every(({ repeated }) => repeated === 0)) return null
  return `the \`errors\` of ${id} are independent for each attempt, so its balancer's retries hide them; for requests that fail on every member, write a fault with \`errors\``
}

const checksDuringStop: LimitFinder = (_, { services, restarts = [] }, { service: s }) => {
  const { id, balancer } = services[s]
  const restart = restarts.find(({ service, drain, preStop }) => service === s && drain === false && preStop > 0)
  if (restart === undefined || (balancer?.monitor ?? balancer?.check) === undefined) return null
  return `members of ${id} pass their health checks during the \`pre-stop\` of ${restart.id}; if yours fail them on purpose, write \`drain: true\`, and the time until detection as \`endpoint-lag\``
}

const forgottenEjections: LimitFinder = ({ trials }, { services, traffic }, { service: s }) => {
  if (traffic === undefined || growthOfEjections(services[s]) === 1) return null
  if (trials.every(({ workloads }) => workloads.every(({ failed }) => failed === 0))) return null
  return `a sample forgets how often the members of ${services[s].id} were ejected, so its figures for long faults are rough; check with \`--traffic full\` and a shorter horizon`
}

const forgottenState: LimitFinder = ({ plan }, { services }, { service: s }) => {
  if (!findOwnPolicy(services[s])?.hasState || plan.sources.every(({ lifetime }) => lifetime === null)) return null
  return `each trial gives the policy of ${services[s].id} a new state, so harm that takes longer than the horizon to build up is not seen`
}

/** One warning for each limit. The scenario has its balancers, which the plan of sampled traffic lacks. */
export function limitNotes(study: StudyTrials, scenario: Scenario): Note[] {
  const balanced = scenario.workloads.filter(({ service }) => balancerInUse(scenario.services[service]) !== null)
  return [repeatedErrors, checksDuringStop, forgottenEjections, forgottenState]
    .flatMap(find => balanced.flatMap(workload => find(study, scenario, workload) ?? []).slice(0, 1))
    .map(message => ({ code: 'R451', severity: 'warning', message }))
}
