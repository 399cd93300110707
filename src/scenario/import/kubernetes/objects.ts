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
    objects.set(id, { kind, name, namespace, body, spec: at(body, 'spec') })
  }
  for (const document of documents) add(document, '')
  return [...objects.values()]
}

/** The objects of a kind that may be in the namespace of another object. */
export const beside = (objects: readonly KubeObject[], { namespace }: KubeObject, kind: string): KubeObject[] =>
  objects.filter(one => one.kind === kind && (one.namespace === namespace || one.namespace === '' || namespace === ''))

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
