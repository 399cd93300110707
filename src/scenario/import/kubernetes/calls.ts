import { callsIn, callsInCommand, mentionsIn, unreadCalls } from '../addresses.js'
import type { ImportedCall } from '../system.js'
import type { WrittenSetting } from '../values.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import type { KubeObject } from './objects.js'
import { containersOf } from './pods.js'

/** The ConfigMap that a reference names; undefined if it is not in the files. */
type Find = (reference: YamlField | undefined) => YamlField | undefined

const ABSENT = 'a ConfigMap that is not in the files'
const SECRET = 'a Secret'

/** Hosts in arguments, variables and ConfigMaps. Secrets are not read. */
export function callsOf(pod: YamlField, configMaps: readonly KubeObject[]): ImportedCall[] {
  const find: Find = reference => configMaps.find(({ name }) => name === textAt(reference, 'name'))?.body
  const mounted = itemsAt(pod, 'volumes')
    .flatMap(volume => [volume, ...itemsAt(volume, 'projected', 'sources')])
    .flatMap(source => itemsAt(find(at(source, 'configMap')), 'data'))
  return [...containersOf(pod).flatMap(container => ofContainer(container, find)), ...mounted.flatMap(mentionsIn)]
}

function ofContainer(container: YamlField, find: Find): ImportedCall[] {
  const variables = new Map<string, WrittenSetting>()
  const unread: ImportedCall[] = []
  /** `$(NAME)` stands for an earlier variable. */
  const expanded = (written: WrittenSetting): WrittenSetting => ({
    ...written,
    text: written.text.replace(/\$\((\w+)\)/g, (whole, name) => variables.get(name)?.text.slice(0, 4096) ?? whole),
  })
  for (const source of itemsAt(container, 'envFrom')) {
    const map = find(at(source, 'configMapRef'))
    if (map === undefined)
      unread.push({ host: '', place: source.place, unread: at(source, 'secretRef') ? SECRET : ABSENT })
    for (const value of itemsAt(map, 'data')) {
      const key = textAt(source, 'prefix') + value.key
      variables.set(key, { ...value, key })
    }
  }
  for (const variable of itemsAt(container, 'env')) {
    const [key, from] = [textAt(variable, 'name'), at(variable, 'valueFrom')]
    const reference = at(from, 'configMapKeyRef')
    const value = at(variable, 'value') ?? at(find(reference), 'data', textAt(reference, 'key'))
    const source = value === undefined ? sourceOf(from) : null
    if (value !== undefined) variables.set(key, expanded({ ...value, key }))
    if (source !== null) unread.push(...unreadCalls({ key, place: variable.place }, source))
  }
  const command = [...itemsAt(container, 'command'), ...itemsAt(container, 'args')].map(expanded)
  return [...[...variables.values()].flatMap(callsIn), ...callsInCommand(command), ...unread]
}

/** Where a value comes from that cannot be read; null if it describes the pod itself. */
function sourceOf(from: YamlField | undefined): string | null {
  if (at(from, 'secretKeyRef') !== undefined) return SECRET
  if (at(from, 'configMapKeyRef') !== undefined) return ABSENT
  return /hostIP|nodeName/.test(textAt(from, 'fieldRef', 'fieldPath')) ? 'its node' : null
}
