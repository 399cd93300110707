/** The objects that no workload has taken over. Those of an unknown kind may act on any workload. */
import { mayShareNamespace, type System } from '../system.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import { listScalingAnnotations } from './annotations.js'
import type { KubeObject } from './objects.js'
import { findInjections, INJECTED } from './serving.js'

/** They allow, configure or observe, and do the same whatever fails. */
const HARMLESS_KINDS =
  /^(Namespace|ServiceAccount|(Cluster)?Role(Binding)?|ConfigMap|Secret|\w+Class|CustomResourceDefinition|\w+Monitor|PrometheusRule|NetworkPolicy|PodSecurityPolicy|ControllerRevision|Event)$/

/** Without a workload they do nothing. A budget can only hold evictions back. */
const NEEDS_WORKLOAD = /^(Service|PodDisruptionBudget|PersistentVolumeClaim)$/

export const isRoute = (kind: string): boolean => /^(Ingress|\w*Route|VirtualService)$/.test(kind)

export const runsOnce = ({ kind, spec }: KubeObject): boolean =>
  /^(Cron)?Job$/.test(kind) || (kind === 'Pod' && /^(Never|OnFailure)$/.test(textAt(spec, 'restartPolicy')))

const textsIn = (field: YamlField): YamlField[] => (field.kind === 'text' ? [field] : field.inner.flatMap(textsIn))

/** The names of the Services and workloads that a specification may refer to. */
export const namesIn = (field: YamlField): string[] =>
  textsIn(field).flatMap(({ key, text }) => (/^(name|serviceName|host)$/.test(key) ? text.split('.')[0] : []))

/** While a webhook is down, the API server may refuse what its rules name. */
const admitsPods = ({ body }: KubeObject): boolean =>
  itemsAt(body, 'webhooks')
    .flatMap(webhook => itemsAt(webhook, 'rules'))
    .flatMap(rule => itemsAt(rule, 'resources'))
    .some(({ text }) => /^(\*|pods|nodes|endpoint|\w+sets|deployments|leases|persistentvolume)/.test(text))

/** Why an object cannot make a workload less available; null if that is not known. */
function whyHarmless(object: KubeObject): string | null {
  const { kind, body, spec } = object
  // With `kubectl`, a job may restart or scale a workload.
  if (runsOnce(object))
    return textsIn(body).some(({ text }) => /\bkubectl\b/.test(text)) ? null : 'does not keep running'
  if (kind.endsWith('WebhookConfiguration') && !admitsPods(object)) return 'does not admit pods'
  const isIdle = NEEDS_WORKLOAD.test(kind) && at(spec, 'externalName') === undefined
  return isIdle ? 'is not applied to an imported workload' : null
}

export function listUnused(system: System, object: KubeObject): void {
  const { kind, name, namespace, body, spec } = object
  if (kind === 'Namespace') {
    const inside = system.units.filter(unit => mayShareNamespace(unit.namespace, name))
    system.concerning(inside, () => {
      for (const { place } of findInjections(at(body, 'metadata'))) system.omit(place, INJECTED)
      listScalingAnnotations(system, at(body, 'metadata'))
    })
  }
  if (HARMLESS_KINDS.test(kind)) return void system.ignored.add(kind)
  if (kind === 'Kustomization')
    return system.omit(body.place, 'render a Kustomization: kubectl kustomize DIR | nines init --import -')
  const why = whyHarmless(object)
  if (why !== null) return system.note(body.place, `${kind} \`${name}\` ${why}`)
  const names = spec === undefined || runsOnce(object) ? [] : namesIn(spec)
  const near = system.units.filter(unit => mayShareNamespace(unit.namespace, namespace))
  const related =
    kind === 'Service'
      ? system.units.filter(({ calls }) => calls.some(({ host }) => host.split('.')[0] === name))
      : near.filter(unit => [unit.name, ...unit.hosts].some(own => names.includes(own)))
  // These kinds act only on what they name. Other objects may concern every workload, so those of a kind share an entry.
  if (related.length === 0 && !isRoute(kind) && !/^Service$|Autoscaler$/.test(kind))
    return system.concerning(near, () => system.omit(body.place, `objects of the kind ${kind} are not modelled`))
  const proxy = isRoute(kind) ? ', nor are failures of the proxy that serves it' : ''
  system.concerning(related, () => system.omit(body.place, `${kind} \`${name}\` is not modelled${proxy}`))
}
