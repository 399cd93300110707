/** A pod of a scenario has one container. It stands for the one that serves the port of the pod's Services. */
import type { System } from '../system.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import type { KubeObject } from './objects.js'

/** No request of a user passes these ports. */
const OF_OPERATORS = /metrics|prom|health|admin|debug/

const portsOf = (container: YamlField): YamlField[] =>
  itemsAt(container, 'ports').filter(port => !OF_OPERATORS.test(textAt(port, 'name')))

/** Without such a port, it is the first that has any. */
export function findServing(containers: readonly YamlField[], services: readonly KubeObject[]): YamlField | undefined {
  const targets = services.flatMap(({ spec }) =>
    itemsAt(spec, 'ports')
      .filter(port => !OF_OPERATORS.test(textAt(port, 'name')))
      .map(port => textAt(port, 'targetPort') || textAt(port, 'port')),
  )
  const serves = (container: YamlField): boolean =>
    portsOf(container).some(port => ['name', 'containerPort'].some(key => targets.includes(textAt(port, key))))
  return containers.find(serves) ?? containers.find(one => portsOf(one).length > 0) ?? containers[0]
}

const wordsIn = (field: YamlField | undefined): string => `${field?.text} ${field?.inner.map(wordsIn)}`

/** The kubelet probes each container, and stops each after its own hook (`killContainer`, kuberuntime_container.go). */
export function listOtherContainers(
  system: System,
  pod: YamlField,
  serving: YamlField,
  others: readonly YamlField[],
): void {
  const hookOf = (container: YamlField): YamlField | undefined => at(container, 'lifecycle', 'preStop')
  for (const other of others) {
    const probes = ['readinessProbe', 'livenessProbe', 'startupProbe'].flatMap(key => at(other, key) ?? [])
    for (const { key, place } of probes)
      system.omit(place, `\`${key}\` of a further container can take the pod out of service, which is not modelled`)
    const hook = hookOf(other)
    // An init container that keeps running is stopped after all others.
    const mayStopFirst = itemsAt(pod, 'containers').includes(other) && hookOf(serving) !== undefined
    if (mayStopFirst && portsOf(other).length > 0 && wordsIn(hook) !== wordsIn(hookOf(serving))) {
      system.omit(
        other.place,
        'a further container with a port may stop before the `preStop` of the one that serves has ended',
      )
    } else if (hook !== undefined)
      system.note(hook.place, '`preStop` of a further container delays only that container')
  }
}

const INJECTS = /^(istio-injection|istio\.io\/(rev|dataplane-mode)|[\w.-]+\/(agent-)?inject|dapr\.io\/enabled)$/

/** The labels and annotations with which a mesh or an agent adds a container that no manifest shows. */
export const findInjections = (metadata: YamlField | undefined): YamlField[] =>
  [...itemsAt(metadata, 'labels'), ...itemsAt(metadata, 'annotations')].filter(
    ({ key, text }) => INJECTS.test(key) && !/^(false|disabled|none)$/.test(text),
  )

export const INJECTED = 'this adds a proxy or an agent to the pods, which is not modelled'
