import { diceOf } from '../dice.js'
import { addSettings } from '../settings.js'
import { connectionKeys, policyName } from '../traffic.js'

const REPLICAS = [1, 2, 3, 7]

/** With these, Kubernetes loses no request when it adds a pod or removes one. */
const GRACEFUL = { start: '2s', 'readiness-probe': { period: '1s' }, 'pre-stop': '5s' }

/** Three requests a second of 10 ms each keep a member busy for 3% of the time at most. */
const LOAD = { arrivals: '3/s', service: '10ms', timeout: '2s', keys: { uniform: 100 } }

/** With these settings a policy refuses requests on purpose: no host has the label, or no zone has a weight. */
const REFUSING = ['subset', 'locality-weights']

/** The policy of a scenario, with settings from the schema. */
function drawPolicy(dice) {
  const name = policyName(dice)
  const file = { version: 1, services: { shop: { on: 'web', balancer: { policy: { [name]: {} } } } } }
  addSettings({ dice, file })
  const { policy } = file.services.shop.balancer
  for (const key of REFUSING) delete policy[name][key]
  return policy
}

/** The same service on nodes, on a fixed set of pods, and on sets with room for more pods. */
function healthySystems(dice) {
  const { pick, maybe } = dice
  const policy = drawPolicy(dice)
  const replicas = pick(...REPLICAS)
  const most = replicas + pick(1, 3, 10)
  const isCalled = dice.chance(0.25)
  const connections = !isCalled && maybe(0.4, connectionKeys(dice, policy))
  const system = (hosts, check = {}) => ({
    version: 1,
    name: 'A healthy system',
    horizon: '30s',
    zones: { a: {}, b: {} },
    ...hosts,
    nodes: { worker: { count: 4, spread: 'zones' }, ...hosts.nodes },
    services: {
      shop: { on: 'web', balancer: { policy, ...check } },
      ...(isCalled && { front: { on: 'worker', calls: [{ to: 'shop', service: '10ms', each: true }] } }),
    },
    workload: { users: { to: isCalled ? 'front' : 'shop', in: 'a', ...LOAD, ...connections } },
  })
  const pods = (kind: string, keys = {}) => ({
    kubernetes: { [kind]: { web: { on: 'worker', replicas, ...GRACEFUL, ...keys } } },
  })
  const anyKind = () => pick('deployments', 'replica-sets', 'stateful-sets')
  const autoscaler = { 'max-replicas': most, period: '5s', ...maybe(0.5, { 'scale-down-window': '5s' }) }
  const check = maybe(0.5, { 'health-check': pick('haproxy', 'envoy', 'kubernetes', 'aws-alb') })
  return {
    'on nodes': system({ nodes: { web: { count: replicas, spread: 'zones' } } }, check),
    'on pods': system(pods(anyKind())),
    'with an autoscaler': system(pods('deployments', { autoscaler })),
    'with a later scale': system({ ...pods(anyKind()), operations: { more: { at: '15s', scale: { web: most } } } }),
  }
}

/**
 * A healthy system at low load fails no request. Generated files have faults and limits that fail requests rightly, so
 * each gets healthy systems of its own, which follow from its name.
 */
export function healthySystemFailsNothing(subject): string[] {
  for (const [where, file] of Object.entries(healthySystems(diceOf(subject.file.name, 0)))) {
    const { requests, failed } = subject.trialOf(file).figures.users
    if (requests === 0 || failed > 0)
      return [`${where}, ${failed} of ${requests} requests fail: ${JSON.stringify(file)}`]
  }
  return []
}
