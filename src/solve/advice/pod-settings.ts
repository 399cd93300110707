/** Keys of a Deployment, ReplicaSet or StatefulSet that shorten or avoid the outages of its service. */
import { mean } from '../../base/distributions/index.js'
import { formatRounded, MINUTE, printDuration, SECOND } from '../../base/units/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import {
  hasBareMembers,
  hasPlainQuorum,
  holdsData,
  isProtocol,
  type PodSet,
  rollingLimits,
  type Scenario,
  type Service,
} from '../../scenario/index.js'
import type { ChangeKind } from './design.js'
import { halved } from './instructions.js'
import { STANDBY, standbyEdits } from './more-members.js'
import type { Setting } from './settings.js'

const PLURALS = { deployment: 'Deployments', 'replica-set': 'ReplicaSets', 'stateful-set': 'StatefulSets' }

const pathOf = ({ kind, id }: PodSet): string[] => ['kubernetes', `${kind}s`, id]

/** The pods of a StatefulSet hold data, unless the file says otherwise. Undefined if that is not known. */
const hasData = (service: Service, kind: PodSet['kind']): boolean | undefined =>
  holdsData(service) ?? (kind === 'stateful-set' || undefined)

interface PodChange {
  readonly kind?: ChangeKind
  /** It has `%` for the name of the set, or for several sets. */
  readonly text: string
  /** For several sets with different figures. */
  readonly general?: string
  readonly keys: Readonly<Record<string, string>>
  readonly further?: readonly ScenarioEdit[]
}

function settingOf(set: PodSet, { kind = 'pods', text, general = text, keys, further = [] }: PodChange): Setting {
  const entries = Object.entries(keys)
  const edits = entries.map(([key, value]) => ({ path: [...pathOf(set), ...key.split('.')], value }))
  return {
    kind,
    what: `${set.id}: ${entries[0].join(' ')}`,
    names: [set.id],
    instruction: text.replace('%', () => set.id).replace('they hold', 'it holds'),
    together: {
      name: set.id,
      plurals: [PLURALS[set.kind], 'sets of pods'],
      instruction: (parts, withFigures) => (withFigures ? text : general).replace('%', () => parts),
    },
    edits: () => [...edits, ...further],
  }
}

/** What helps when the pods of a service are replaced on purpose, by a rollout or a release. */
export function rolloutSettings(scenario: Scenario, service: Service): Setting[] {
  const { kubernetes } = scenario
  if (kubernetes === undefined || service.pods === undefined) return []
  const set = kubernetes.sets[service.pods.set]
  const changes: PodChange[] = []
  const probe = set.readiness === null ? { 'readiness-probe': '{}' } : null
  // Two pods of a store must not run on the same data at once.
  if (set.kind === 'deployment' && set.rolling === null && holdsData(service) !== true) {
    // Without a readiness probe, a rolling update ends the old pods before the new ones serve.
    const text = `Give % a rolling update${probe === null ? '' : ' and a readiness probe'}`
    changes.push({ text, keys: { strategy: 'rolling-update', ...probe } })
  }
  if (set.preStop < mean(kubernetes.endpointLag) && set.readiness !== null) {
    const wait = Math.max(5, Math.ceil((2 * mean(kubernetes.endpointLag)) / SECOND)) * SECOND
    const text = `Let the pods of % serve for ${formatRounded(wait)} before they stop (pre-stop)`
    changes.push({ text, keys: { 'pre-stop': printDuration(wait) } })
  }
  return [...changes.map(change => settingOf(set, change)), ...commonSettings(scenario, service, set)]
}

/** What helps when the pods of a service fail, or lose their nodes. */
export function podSettings(scenario: Scenario, service: Service): Setting[] {
  const { kubernetes, domains } = scenario
  if (kubernetes === undefined || service.pods === undefined) return []
  const set = kubernetes.sets[service.pods.set]
  const changes: PodChange[] = []
  const isSpread = set.spread !== undefined || set.apart?.required?.over === 'zone'
  if (domains.filter(({ kind }) => kind === 'zone').length > 1 && !isSpread) {
    const keys = { 'topology-spread': '{ over: zones, max-skew: 1 }' }
    changes.push({ text: 'Spread % over the zones (topology-spread)', keys })
  }
  if (set.kind !== 'stateful-set' && set.toleration > MINUTE) {
    const general = 'Let % tolerate a lost node for 30s'
    changes.push({
      text: `${general} instead of ${formatRounded(set.toleration)}`,
      general,
      keys: { toleration: '30s' },
    })
  }
  if (set.budget === null && kubernetes.orders.some(({ order }) => order.kind === 'drain-nodes')) {
    changes.push({
      text: 'Give % a disruption budget of one pod',
      keys: { 'disruption-budget': '{ max-unavailable: 1 }' },
    })
  }
  if (set.liveness === null && mayHang(scenario, set))
    changes.push({ kind: 'restart', text: 'Give % a liveness probe', keys: { 'liveness-probe': '{}' } })
  if (set.readiness !== null) {
    const period = printDuration(Math.round(set.readiness.period / 2))
    changes.push({
      text: `Probe the readiness of % every ${period}`,
      general: 'Probe the readiness of % twice as often',
      keys: { 'readiness-probe.period': period },
    })
  }
  const settings = [...commonSettings(scenario, service, set), ...changes.map(change => settingOf(set, change))]
  if (set.kind !== 'stateful-set' || kubernetes.deleteLostNode !== null) return settings
  const deleting: Setting = {
    kind: 'pods',
    what: 'lost nodes are deleted',
    names: [],
    instruction: 'Delete a lost node after 5m, so that its pods can move',
    edits: () => [{ path: ['kubernetes', 'delete-lost-node'], value: '5m' }],
  }
  return [...settings, deleting]
}

/** Further replicas for the load. An autoscaler gets a higher minimum. */
export function morePods({ kubernetes }: Scenario, service: Service, more: number): Setting[] {
  if (service.pods === undefined || isProtocol(service.redundancy)) return []
  const set = kubernetes!.sets[service.pods.set]
  if (hasData(service, set.kind)) return []
  const { autoscaler, replicas } = set
  const now = autoscaler?.min ?? replicas
  const count = Math.min(autoscaler?.max ?? Infinity, now + more)
  const keys: PodChange['keys'] = autoscaler
    ? { 'autoscaler.min-replicas': `${count}`, replicas: `${Math.max(count, replicas)}` }
    : { replicas: `${count}` }
  const text = `Run % with ${autoscaler ? 'at least ' : ''}${count} replicas instead of ${now}`
  return count > now ? [settingOf(set, { kind: 'members', text, keys })] : []
}

function mayHang({ nodes, faults }: Scenario, { slots }: PodSet): boolean {
  const effects = [...nodes[slots[0]].failures.map(({ effect }) => effect), ...faults.map(({ effect }) => effect.kind)]
  return effects.some(effect => effect === 'hang-process' || effect === 'pause')
}

function commonSettings(scenario: Scenario, service: Service, set: PodSet): Setting[] {
  const probe = set.readiness === null ? [{ text: 'Give % a readiness probe', keys: { 'readiness-probe': '{}' } }] : []
  const start: Setting = {
    kind: 'delay',
    what: `${set.id}: starts in half the time`,
    names: [set.id],
    instruction: `Let ${set.id} start ${halved(service.pods!.waits.promote.value)}`,
    edits: draft => draft.scaling([[...pathOf(set), 'start']], 0.5),
  }
  return [...[...probe, ...moreReplicas(scenario, service, set)].map(change => settingOf(set, change)), start]
}

/** Whether so many pods take every node, so that a rollout cannot start a new one before it ends an old one. */
function leavesNoRoom({ kubernetes }: Scenario, set: PodSet, count: number): boolean {
  const { antiAffinity, hosts, rolling } = set
  const isRolled = kubernetes!.orders.some(
    ({ order }) => order.kind === 'rollout' && kubernetes!.sets[order.set] === set,
  )
  return (
    isRolled &&
    antiAffinity &&
    count >= hosts.length &&
    rolling !== null &&
    rollingLimits(rolling, count).unavailable === 0
  )
}

function moreReplicas(scenario: Scenario, service: Service, set: PodSet): PodChange[] {
  const { domains } = scenario
  const { kind, replicas } = set
  const { id, redundancy } = service
  const stateful = hasData(service, kind)
  if (isProtocol(redundancy)) return []
  const running = (count: number, remark = '', further: ScenarioEdit[] = []): PodChange => {
    const isFull = leavesNoRoom(scenario, set, count)
    const rest = `${isFull ? ' and max-unavailable: 1' : ''}${remark}`
    return {
      kind: 'members',
      keys: { replicas: `${count}`, ...(isFull && { 'max-unavailable': '1' }) },
      further,
      text: `Run % with ${count} replicas instead of ${replicas}${rest}`,
      general: `Add replicas to %${rest}`,
    }
  }
  if (stateful && hasBareMembers(service)) {
    if (hasPlainQuorum(service)) {
      return [
        running(replicas + 1 + (replicas % 2), ', as a quorum', [
          { path: ['services', id, 'needs'], value: 'majority' },
        ]),
      ]
    }
    // Only a StatefulSet gives each pod its own data.
    if (replicas > 1 || kind !== 'stateful-set') return []
    return [{ kind: 'members', text: `Give % ${STANDBY}`, keys: { replicas: '2' }, further: standbyEdits(id) }]
  }
  // The pods outside one of equally full zones must be enough.
  const zones = domains.filter(domain => domain.kind === 'zone').length
  const enough = zones < 2 ? 0 : Math.ceil((redundancy.needs * zones) / (zones - 1))
  const mayHoldData = replicas === 1 && stateful === undefined && hasBareMembers(service)
  return [running(Math.max(enough, replicas + 1), mayHoldData ? ', if they hold no data' : '')]
}
