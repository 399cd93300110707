import { detectorFor } from '../../algorithms/detectors/index.js'
import { sum } from '../../base/numerics/index.js'
import { MINUTE, SECOND } from '../../base/units/index.js'
import { isAbout, withMetric } from '../../results/index.js'
import { type Breach, breaches, touches } from '../assumptions/index.js'
import { processFaultsOn } from '../faults/fault-kinds.js'
import type { SampledTraffic, Scenario, Service, Workload } from '../scenario.js'
import { hasPartialDependency } from '../services/nesting.js'
import { findOwnPolicy } from '../services/own-modules.js'
import { isProtocol } from '../services/service-shape.js'
import { sharesForMinutes, unsampledSlas } from '../targets/slas.js'
import { unsampledBreakers } from './breakers.js'
import { whyRetriesUnsampled } from './storms.js'

/** Default settings. */
export const usualSampling = { precision: 0.05, floor: null, quiet: null, requests: 1_000_000 } as const

/** Allowed share of failures if no expectation gives one. */
const usual = 0.001

/** Computes the absolute half-width from the expectations about requests. */
export function sampledTraffic(
  { expectations, workloads = [] }: Pick<Scenario, 'expectations'> & Partial<Pick<Scenario, 'workloads'>>,
  body: Omit<SampledTraffic, 'floor'> & { readonly floor: number | null } = usualSampling,
): SampledTraffic {
  const promised = withMetric(expectations, 'request-availability')
    .filter(({ threshold }) => threshold > 0)
    .map(({ threshold }) => threshold)
  const strictest = promised.length === 0 ? usual : Math.min(...promised)
  const ofMinutes = Math.min(...sharesForMinutes(expectations, workloads))
  // So small a share takes many requests, and matters only in the configurations that have most of the minutes.
  if (body.floor === null && ofMinutes < strictest) return { ...body, floor: body.precision * ofMinutes, byShare: true }
  return { ...body, floor: body.floor ?? body.precision * strictest }
}

/** Windows of requests must show every phase of the arrivals, so each must recur within this time on average. */
const LONGEST_CYCLE = 10 * MINUTE

/** Mean time between two visits to the rarest phase of a workload's arrivals; 0 if they have no phases. */
export function cycleOfPhases({ arrivals }: Workload): number {
  if (arrivals?.kind !== 'phases') return 0
  const all = sum(arrivals.phases.map(({ share, mean }) => share ?? mean))
  return Math.max(...arrivals.phases.map(({ share, mean }) => (share === 0 ? 0 : (mean * all) / (share ?? mean))))
}

/**
 * A window has the faults, repairs and roles of its trial, but begins without any earlier request. So it represents only what
 * breaks one of these assumptions. Sampling refuses any other breach.
 */
const WINDOWS_DO_WITHOUT: readonly Breach['assumption'][] = [
  'fixed-members',
  'independent-repairs',
  'no-waiting',
  'constant-ageing',
  'automatic-failovers',
  'own-detection',
  'own-elections',
  'certain-faults',
  'no-restarts',
  'no-warnings',
  'undivided-data',
  'no-replication',
  'no-restores',
  'plain-clients',
  'no-breakers',
]

/** The workloads, services and expectations that sampled traffic does not support, with the reasons. */
export function unsampled(scenario: Scenario): { readonly of: string; readonly why: string }[] {
  const { workloads, services, expectations } = scenario
  const refused: { of: string; why: string }[] = []
  for (const workload of workloads) {
    const { id, service: s, arrivals, keys } = workload
    const service = services[s]
    if (service === undefined) continue
    if (arrivals?.kind === 'replay')
      refused.push({ of: id, why: 'its arrivals come from a file, each at its own time' })
    if (arrivals?.kind === 'clients')
      refused.push({ of: id, why: 'its clients wait for answers, so it has no fixed rate' })
    if (cycleOfPhases(workload) > LONGEST_CYCLE && needsWindows(scenario))
      refused.push({ of: id, why: 'a phase of its arrivals recurs after more than 10m, so a sample could miss it' })
    if (keys?.kind === 'sessions')
      refused.push({ of: id, why: 'its visitors make several requests, so it depends on earlier ones' })
    const ofRetries = whyRetriesUnsampled(scenario, workload)
    if (ofRetries !== null) refused.push({ of: id, why: ofRetries })
    if (findOwnPolicy(service)?.hasState)
      refused.push({ of: id, why: `the policy of ${service.id} has a state, which depends on earlier requests` })
    if (service.cache !== undefined)
      refused.push({ of: id, why: `members of ${service.id} have a cache, which depends on earlier requests` })
  }
  for (const { assumption, of, reason } of breaches(scenario, 'sampled-traffic'))
    if (!WINDOWS_DO_WITHOUT.includes(assumption)) refused.push({ of, why: reason })
  for (const { of, reason } of breaches(scenario, 'time-only'))
    if (!refused.some(({ why }) => why === reason)) refused.push({ of, why: reason })
  for (const { text, metric } of expectations)
    if (isAbout(metric, 'balance')) refused.push({ of: text, why: 'a sample has no figures of single members' })
  return [...refused, ...unsampledBreakers(scenario), ...unsampledSlas(scenario)]
}

type Ejections = { readonly baseEjection?: number; readonly maxEjection?: number } | undefined

const ejectionsOf = ({ balancer }: Service): Ejections =>
  balancer === null || 'policy' in balancer.config ? undefined : (balancer.config.config['outliers'] as Ejections)

/** The longest ejection of an outlier over the first; 1 without outlier detection. Envoy and gRPC have equal defaults. */
export function growthOfEjections(service: Service): number {
  const ejections = ejectionsOf(service)
  if (!ejections) return 1
  const { baseEjection = 30 * SECOND, maxEjection = 300 * SECOND } = ejections
  return baseEjection === 0 ? 1 : Math.max(1, maxEjection / baseEjection)
}

function learnsFromHeartbeats({ balancer }: Service): boolean {
  const detector = balancer?.monitor?.detector
  return detector !== undefined && detectorFor(detector).memory(detector) > 0
}

/** Whether the balancer of a service judges its members by a long past. */
export const hasLongMemory = (service: Service): boolean =>
  Boolean(ejectionsOf(service)) || learnsFromHeartbeats(service)

/**
 * Whether the fate of a request depends on more than the configuration of its service: which members run, and which
 * dependencies are up. Requests must then be sampled within the trials.
 */
export function needsWindows(scenario: Scenario): boolean {
  const { workloads, services, operations = [], faults } = scenario
  const broken = breaches(scenario, 'sampled-traffic')
  const hasRarePhase = workloads.some(workload => cycleOfPhases(workload) > LONGEST_CYCLE)
  return workloads.some(({ service: s }) => {
    const service = services[s]
    if (service === undefined) return false
    const { members, calls } = service
    return (
      isProtocol(service.redundancy) ||
      calls !== undefined ||
      members.length === 0 ||
      // Windows could miss a rare phase. Configurations still give an estimate, which decides no target.
      (hasLongMemory(service) && !hasRarePhase) ||
      faults.some(({ effect }) => effect.kind === 'errors') ||
      services.some(hasPartialDependency) ||
      // Any restart would be repeated in each simulation of a configuration.
      broken.some(breach => breach.assumption === 'no-restarts' || touches(breach, members)) ||
      processFaultsOn(scenario, members).length > 0 ||
      operations.some(operation => operation.service === s)
    )
  })
}

/** Whether the trials have requests in windows of time. */
export const samplesWindows = (scenario: Scenario): boolean => scenario.traffic !== undefined && needsWindows(scenario)

/** Whether the trials run without requests, which are then simulated for each configuration of a service. */
export const samplesConfigurations = (scenario: Scenario): boolean =>
  scenario.traffic !== undefined && !needsWindows(scenario)
