/** Kubernetes and its sets of pods. */
import { addNodes, supervisor } from './machines.js'

function addCluster(system) {
  const { dice, time, file } = system
  const { chance, maybe } = dice
  addNodes(system, 'worker', 4)
  file.kubernetes = {
    ...maybe(0.3, { 'delete-lost-node': time.repair() }),
    ...maybe(0.15, { release: dice.pick('1.28', '1.33') }),
    ...maybe(0.15, { 'back-off': supervisor(dice) }),
  }
  if (chance(0.2)) {
    file.kubernetes['control-plane'] = {
      on: addNodes(system, 'steering', dice.pick(1, 3)),
      ...maybe(0.3, { needs: 'any' }),
    }
  }
}

function placement({ dice: { maybe, pick }, spread }) {
  const over = spread ?? 'nodes'
  return pick(
    {},
    { 'anti-affinity': pick('required', 'preferred', { required: 'nodes' }, { preferred: over }) },
    { 'topology-spread': { over, ...maybe(0.3, { 'match-label-keys': 'pod-template-hash' }) } },
  )
}

/** Adds a set of pods, and returns its name. */
export function addPods(system, name: string, replicas: number, { keepsData = false } = {}) {
  const { dice, time, scale, file, podSets, spread } = system
  const { maybe, pick } = dice
  if (file.kubernetes === undefined) addCluster(system)
  const kind = keepsData ? 'stateful-sets' : pick('deployments', 'deployments', 'replica-sets', 'stateful-sets')
  const failure = {
    mtbf: time.life(),
    ...maybe(0.5, { effect: pick('kill-process', 'hang-process'), for: time.repair() }),
  }
  const canScale = scale === 'minutes' && kind !== 'stateful-sets'
  podSets[name] = {
    on: 'worker',
    replicas,
    start: pick('5s', '20s'),
    ...(kind !== 'stateful-sets' && pick(true, false, false, false, false, false)
      ? { access: 'ReadWriteOnce' }
      : placement(system)),
    ...maybe(0.6, { 'readiness-probe': {} }),
    ...maybe(0.25, { 'liveness-probe': {} }),
    ...maybe(0.15, { 'startup-probe': {} }),
    ...maybe(0.25, { 'disruption-budget': pick({ 'max-unavailable': 1 }, { 'min-available': replicas - 1 }) }),
    ...maybe(0.25, { failures: { oom: failure } }),
    ...maybe(keepsData ? 0.4 : 0.1, { volume: spread === 'zones' ? pick('zonal', 'local', 'regional') : 'local' }),
    ...maybe(0.1, { meant: true }),
    ...(canScale &&
      maybe(system.aim === 'pods' ? 0.5 : 0.3, { autoscaler: { 'max-replicas': replicas + pick(2, 8) } })),
  }
  file.kubernetes[kind] = { ...file.kubernetes[kind], [name]: podSets[name] }
  return name
}
