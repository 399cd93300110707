import { say } from '../../../base/diagnostics/index.js'
import { Rejection, rejectTemplate } from '../place.js'
import { at, itemsAt, merged, textAt, type YamlField } from '../yaml-fields.js'

export interface KubeObject {
  readonly kind: string
  readonly name: string
  /** Empty if the file leaves it to the command line. */
  readonly namespace: string
  readonly body: YamlField
  readonly spec: YamlField | undefined
  /** The labels, or the name, without which it does not refer to a workload. */
  readonly required: readonly string[]
}

/** Labels that a running pod of a StatefulSet gets. */
export const laterLabels = /^(statefulset\.kubernetes\.io\/pod-name|(spilo-)?role|isMaster)$/

const labelText = ({ key, text }: YamlField): string => `${key}=${text}`

function requiredBy(kind: string, spec: YamlField | undefined): string[] {
  if (kind === 'HorizontalPodAutoscaler') return [textAt(spec, 'scaleTargetRef', 'name')]
  const labels = kind === 'Service' ? itemsAt(spec, 'selector') : itemsAt(spec, 'selector', 'matchLabels')
  return labels.filter(({ key }) => !laterLabels.test(key)).map(labelText)
}

/** A quick test before the exact one, because every workload meets every Service, budget and autoscaler. */
export function mayReferTo(name: string, labels: YamlField | undefined): (object: KubeObject) => boolean {
  const own = new Set([name, ...itemsAt(labels).map(labelText)])
  return ({ required }) => required.every(text => own.has(text))
}

/** The objects of documents and of their Lists. A later object of the same name is a patch of the earlier one. */
export function objectsOf(documents: readonly YamlField[]): KubeObject[] {
  const objects = new Map<string | YamlField, KubeObject>()
  const add = (document: YamlField, usualKind: string): void => {
    if (document.kind === 'null' || (document.kind === 'map' && document.inner.length === 0)) return
    const kind = textAt(document, 'kind') || usualKind
    if (kind === '') {
      rejectTemplate(document.place.source)
      throw new Rejection('S271', document.place, say`this document has no ${'kind'}`, 'add it, or remove the document')
    }
    if (kind.endsWith('List') || kind === 'Template') {
      for (const item of itemsAt(document, kind === 'Template' ? 'objects' : 'items'))
        add(item, kind.replace(/List$|^Template$/, ''))
      return
    }
    const name = textAt(document, 'metadata', 'name') || textAt(document, 'metadata', 'generateName')
    if (name.includes('{{')) rejectTemplate(document.place.source)
    const namespace = textAt(document, 'metadata', 'namespace')
    const id = name === '' ? document : `${kind}/${namespace}/${name}`
    const body = merged(objects.get(id)?.body, document)
    const spec = at(body, 'spec')
    objects.set(id, { kind, name, namespace, body, spec, required: requiredBy(kind, spec) })
  }
  for (const document of documents) add(document, '')
  return [...objects.values()]
}

const grouped = new WeakMap<readonly KubeObject[], ReadonlyMap<string, readonly KubeObject[]>>()

/** Every workload looks for objects of several kinds, so they are grouped once. */
export function byKind(objects: readonly KubeObject[]): ReadonlyMap<string, readonly KubeObject[]> {
  if (!grouped.has(objects)) {
    grouped.set(
      objects,
      Map.groupBy(objects, ({ kind }) => kind),
    )
  }
  return grouped.get(objects)!
}

/** The objects of a kind that may be in the namespace of another object. */
export const beside = (objects: readonly KubeObject[], { namespace }: KubeObject, kind: string): KubeObject[] =>
  (byKind(objects).get(kind) ?? []).filter(
    other => other.namespace === namespace || other.namespace === '' || namespace === '',
  )

export const hasLabels = (wanted: readonly YamlField[], labels: YamlField | undefined): boolean =>
  wanted.every(({ key, text }) => at(labels, key)?.text === text)

/** Whether a label selector matches. An empty one matches all pods, and an absent one none. */
export function selects(selector: YamlField | undefined, labels: YamlField | undefined): boolean {
  if (selector === undefined || !hasLabels(itemsAt(selector, 'matchLabels'), labels)) return false
  return itemsAt(selector, 'matchExpressions').every(expression => {
    const label = at(labels, textAt(expression, 'key'))
    const operator = textAt(expression, 'operator')
    const holds = operator.endsWith('In')
      ? itemsAt(expression, 'values').some(({ text }) => text === label?.text)
      : label !== undefined
    return holds !== operator.includes('Not')
  })
}
