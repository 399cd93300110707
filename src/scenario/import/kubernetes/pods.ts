import { SECOND } from '../../../base/units/index.js'
import { isLocal } from '../addresses.js'
import { atMost, entry, guess, type OutputEntry } from '../entry.js'
import { figures } from '../figures.js'
import { type System, vocabulary } from '../system.js'
import { count, printTime, read, taken, takenIfSet, type ValueForm } from '../values.js'
import { at, itemsAt, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import type { KubeObject } from './objects.js'
import { findServing, listOtherContainers } from './serving.js'

const GREATEST_THRESHOLD = 1000
const USUAL_START = 5
const START_WITH_INIT = 30

export const seconds: ValueForm<number> = {
  ...count,
  expected: 'a whole number of seconds',
  print: value => printTime(value * SECOND),
}

const known = vocabulary(
  `priorityClassName schedulerName runtimeClassName hostNetwork hostPort readinessGates postStart
  terminationGracePeriodSeconds activeDeadlineSeconds`,
  `serviceAccount* automountServiceAccountToken securityContext volume* imagePull* dns* hostname hostAliases hostPID hostIPC
  hostUsers setHostnameAsFQDN subdomain restartPolicy ports resources enableServiceLinks shareProcessNamespace workingDir
  terminationMessage* stdin* tty os priority preemptionPolicy resizePolicy httpGet tcpSocket exec grpc`,
)

/** The default scheduler, and the highest priorities. */
const HARMLESS_VALUE = /^(false|default-scheduler|system-(node|cluster)-critical|)$/

/** Every node has these. A kill at a limit is one of the exits that `container-mtbf` counts. */
const USUAL_RESOURCES = /^(cpu|memory|ephemeral-storage)$/

/** These taints mark no nodes that fail more often than others, as those of spot instances do. */
const USUAL_TAINTS = /^(|CriticalAddonsOnly|node(-role)?\.kubernetes\.io\/.*|kubernetes\.io\/(arch|os))$/

/** The keys of a probe, its fields, their forms and their defaults. */
const probeFields = [
  ['initial-delay', 'initialDelaySeconds', seconds, 0],
  ['period', 'periodSeconds', seconds, 10],
  ['timeout', 'timeoutSeconds', seconds, 1],
  ['failure-threshold', 'failureThreshold', count, 3],
  ['success-threshold', 'successThreshold', count, 1],
] as const

/** The API server replaces 0 by the default. */
const probeField = (probe: YamlField, name: string): YamlField | undefined =>
  textAt(probe, name) === '0' ? undefined : at(probe, name)

/** In seconds: from the start of a container to the earliest verdict. */
function timeLimitOf(probe: YamlField): number {
  const [delay, period, , failures] = probeFields.map(([, name, form, usual]) =>
    read(probeField(probe, name), form, usual),
  )
  return delay + period * (failures - 1)
}

/** Init containers that restart are sidecars, and run as long as the pod. */
export const containersOf = (pod: YamlField): YamlField[] => [
  ...itemsAt(pod, 'containers'),
  ...itemsAt(pod, 'initContainers').filter(one => textAt(one, 'restartPolicy') === 'Always'),
]

export const containerFailures = entry('failures', [entry('exit', [figures.exit])])

/** The settings of a workload that come from the specification of its pods. */
export function podSettings(
  system: System,
  pod: YamlField,
  isDaemon: boolean,
  services: readonly KubeObject[],
): OutputEntry[] {
  const containers = containersOf(pod)
  const serving = findServing(containers, services)
  listPlacement(system, pod, isDaemon)
  for (const container of containers) {
    skipOthers(
      system,
      container,
      'name image command args env envFrom lifecycle readinessProbe livenessProbe startupProbe',
      known,
    )
    skipOthers(system, at(container, 'lifecycle'), 'preStop', known)
  }
  const [readiness, liveness, startup] = ['readinessProbe', 'livenessProbe', 'startupProbe'].map(key =>
    at(serving, key),
  )
  for (const probe of [readiness, liveness, startup]) listProbe(system, probe)
  // The guess must not make a probe end every start.
  const first = startup ?? liveness
  const start = first === undefined ? Infinity : Math.floor(timeLimitOf(first) / 2)
  if (serving !== undefined) {
    listOtherContainers(
      system,
      pod,
      serving,
      containers.filter(one => one !== serving),
    )
  }
  return [
    startOf(pod, start),
    containerFailures,
    ...preStopOf(at(serving, 'lifecycle', 'preStop')),
    taken('termination-grace-period', at(pod, 'terminationGracePeriodSeconds'), seconds, 30),
    ...tolerationOf(pod),
    ...(readiness === undefined ? [] : [entry('readiness-probe', probeOf(readiness), readiness.place)]),
    ...(liveness === undefined ? [] : [entry('liveness-probe', probeOf(liveness).slice(0, -1), liveness.place)]),
    ...(startup === undefined ? [] : [entry('startup-probe', probeOf(startup).slice(0, -1), startup.place)]),
  ]
}

/** @param longest in seconds */
function startOf(pod: YamlField, longest: number): OutputEntry {
  const init = itemsAt(pod, 'initContainers').find(one => !containersOf(pod).includes(one))
  if (init !== undefined)
    return guess('start', seconds.print(Math.min(longest, START_WITH_INIT)), 'with its init containers', init.place)
  return longest >= USUAL_START ? figures.start : guess('start', seconds.print(longest), 'its probe allows twice this')
}

/** Lists the other keys of a pod, and what limits it to fewer nodes or lets it run on worse ones. */
function listPlacement(system: System, pod: YamlField, isDaemon: boolean): void {
  const used = `containers initContainers affinity nodeSelector nodeName topologySpreadConstraints tolerations
    terminationGracePeriodSeconds${isDaemon ? ' hostNetwork' : ''}`
  const stated = pod.inner.filter(({ kind, text }) => kind !== 'text' || !HARMLESS_VALUE.test(text))
  skipOthers(system, { ...pod, inner: stated }, used, known)
  const priority = at(pod, 'priority')
  if (priority?.text.startsWith('-'))
    system.omit(priority.place, 'any other pod may displace these, which is not modelled')
  // A DaemonSet has one pod on every node anyway.
  if (isDaemon) return
  for (const container of containersOf(pod)) {
    for (const port of itemsAt(container, 'ports').flatMap(one => at(one, 'hostPort') ?? []))
      system.skip(port.place, port.key, known)
    for (const { key, place } of itemsAt(container, 'resources').flatMap(({ inner }) => inner)) {
      if (!USUAL_RESOURCES.test(key))
        system.omit(place, 'only some nodes have this resource, but here any node will do')
    }
  }
  for (const toleration of itemsAt(pod, 'tolerations')) {
    if (!USUAL_TAINTS.test(textAt(toleration, 'key')))
      system.omit(toleration.place, 'this toleration lets the pods run on special nodes, which are not modelled')
  }
}

const probeOf = (probe: YamlField): OutputEntry[] =>
  probeFields.map(([key, name, form, usual]) =>
    atMost(GREATEST_THRESHOLD, taken(key, probeField(probe, name), form, usual)),
  )

function listProbe(system: System, probe: YamlField | undefined): void {
  skipOthers(system, probe, probeFields.map(([, name]) => name).join(' '), known)
  const host = at(probe, 'httpGet', 'host') ?? at(probe, 'tcpSocket', 'host')
  if (host !== undefined && !isLocal(host.text))
    system.omit(host.place, 'this probe asks another host, but here it asks the pod')
}

function preStopOf(hook: YamlField | undefined): OutputEntry[] {
  if (hook === undefined) return []
  const native = at(hook, 'sleep', 'seconds')
  if (native !== undefined) return [taken('pre-stop', native, seconds, 0)]
  const command = itemsAt(hook, 'exec', 'command')
    .map(({ text }) => text)
    .join(' ')
    .trim()
  const [, number = '5', unit] = /\bsleep +(\d{1,6}(?:\.\d+)?)(m?)/.exec(command) ?? []
  const value = printTime(Math.round(Number(number) * (unit === 'm' ? 60 : 1) * SECOND))
  const onlySleeps = /^(\S*sh -\w*c )?\S*sleep +[\d.]+[sm]?;?$/.test(command)
  return [
    onlySleeps ? entry('pre-stop', value, hook.place) : guess('pre-stop', value, 'how long the hook runs', hook.place),
  ]
}

function tolerationOf(pod: YamlField): OutputEntry[] {
  const toleration = itemsAt(pod, 'tolerations').find(one => {
    const key = textAt(one, 'key')
    const matches = key === 'node.kubernetes.io/unreachable' || (key === '' && textAt(one, 'operator') === 'Exists')
    return matches && /^(NoExecute)?$/.test(textAt(one, 'effect'))
  })
  if (toleration === undefined) return []
  const [limited] = takenIfSet('toleration', at(toleration, 'tolerationSeconds'), seconds, 300)
  return [limited ?? entry('toleration', '10y', toleration.place, 'no limit')]
}
