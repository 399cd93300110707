import { detectorFor } from '../../algorithms/detectors/index.js'
import { isAbout, withMetric } from '../../results/index.js'
import { type Breach, breaches } from '../assumptions/index.js'
import type { SampledTraffic, Scenario, Service } from '../scenario.js'
import { findOwnPolicy } from '../services/own-modules.js'
import { followsReplication } from '../services/replication.js'
import { sharesForMinutes, unsampledSlas } from '../targets/slas.js'
import { ejectionsOf } from './after-timeouts.js'
import { unsampledAutoscalers } from './autoscaled-load.js'
import { unsampledBreakers } from './breakers.js'
import { whyPhasesUnsampled } from './phases.js'
import { whyStickyUnsampled } from './sticky.js'
import { sendsAgain, stormOf, whyRetriesUnsampled } from './storms.js'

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
  if (body.floor === null && ofMinutes < strictest) return { ...body, floor: body.precision * ofMinutes, byShare: true }
  return { ...body, floor: body.floor ?? body.precision * strictest }
}

/**
 * A window has the faults, repairs and roles of its trial, but begins without any earlier request. So it represents only what
 * breaks one of these assumptions. Sampling refuses any other breach.
 */
const WINDOWS_DO_WITHOUT: readonly Breach['assumption'][] = [
  'working-members',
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
    if (keys?.kind === 'sessions')
      refused.push({ of: id, why: 'its visitors make several requests, so it depends on earlier ones' })
    const ofRetries = whyRetriesUnsampled(scenario, workload)
    if (ofRetries !== null) refused.push({ of: id, why: ofRetries })
    const ofPhases = whyPhasesUnsampled(scenario, workload)
    if (ofPhases !== null) refused.push({ of: id, why: ofPhases })
    const ofCookies = whyStickyUnsampled(scenario, s)
    if (ofCookies !== null) refused.push({ of: id, why: ofCookies })
    if (findOwnPolicy(service)?.hasState)
      refused.push({ of: id, why: `the policy of ${service.id} has a state, which depends on earlier requests` })
  }
  for (const { assumption, of, reason } of breaches(scenario, 'sampled-traffic'))
    if (!WINDOWS_DO_WITHOUT.includes(assumption)) refused.push({ of, why: reason })
  for (const { assumption, of, reason } of breaches(scenario, 'time-only')) {
    if (assumption !== 'passive-traffic' && !refused.some(({ why }) => why === reason))
      refused.push({ of, why: reason })
  }
  for (const { text, metric } of expectations)
    if (isAbout(metric, 'balance')) refused.push({ of: text, why: 'a sample has no figures of single members' })
  return [...refused, ...unsampledAutoscalers(scenario), ...unsampledBreakers(scenario), ...unsampledSlas(scenario)]
}

/** The longest ejection of an outlier over the first; 1 without outlier detection. */
export function growthOfEjections(service: Service): number {
  const ejections = ejectionsOf(service)
  if (ejections === null) return 1
  const { baseEjection, maxEjection } = ejections
  return baseEjection === 0 ? 1 : Math.max(1, maxEjection / baseEjection)
}

function learnsFromHeartbeats({ balancer }: Service): boolean {
  const detector = balancer?.monitor?.detector
  return detector !== undefined && detectorFor(detector).memory(detector) > 0
}

/** Whether the balancer of a service judges its members by a long past. */
export const hasLongMemory = (service: Service): boolean =>
  ejectionsOf(service) !== null || learnsFromHeartbeats(service)

/**
 * Whether a sample can decide what all requests would. It leaves open what a balancer remembers for long,
 * and a retry storm that chance starts. It has no stale reads or lost writes of single requests either.
 */
export const samplesWithoutLoss = (scenario: Scenario): boolean =>
  !scenario.services.some(service => growthOfEjections(service) > 1 || followsReplication(service)) &&
  !scenario.workloads.some(workload => sendsAgain(workload) && stormOf(scenario, workload.service) !== undefined)
