import { callsInCommand, callsInVariable, mentionsIn, unreadCalls } from '../addresses.js'
import type { ImportedCall, ImportedContainer } from '../system.js'
import { joinedWords, type WrittenSetting } from '../values.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import type { KubeObject } from './objects.js'
import { containersOf } from './pods.js'

/** The ConfigMap that a reference names; undefined if it is not in the files. */
type Find = (reference: YamlField | undefined) => YamlField | undefined

const ABSENT = 'a ConfigMap that is not in the files'
const SECRET = 'a Secret'

interface ReadContainer {
  readonly container: Omit<ImportedContainer, 'files'>
  readonly calls: readonly ImportedCall[]
}

/** The containers of a pod, and the hosts in their arguments, variables and ConfigMaps. Secrets are not read. */
export function contentOf(
  workload: KubeObject,
  pod: YamlField,
  configMaps: readonly KubeObject[],
): { readonly containers: ImportedContainer[]; readonly calls: ImportedCall[] } {
  const find: Find = reference => configMaps.find(({ name }) => name === textAt(reference, 'name'))?.body
  const files = itemsAt(pod, 'volumes')
    .flatMap(volume => [volume, ...itemsAt(volume, 'projected', 'sources')])
    .flatMap(source => itemsAt(find(at(source, 'configMap')), 'data'))
  const running = containersOf(pod)
  const all = running.map(container => readContainer(container, workload, find))
  // What an init container awaits is needed only for a start.
  const awaited = itemsAt(pod, 'initContainers')
    .filter(container => !running.includes(container))
    .flatMap(container => readContainer(container, workload, find).calls)
    .filter(({ strength }) => strength === 'address')
    .map((call): ImportedCall => ({ ...call, strength: 'mention', isListed: true }))
  return {
    containers: all.map(({ container }) => ({ ...container, files })),
    calls: [...all.flatMap(({ calls }) => calls), ...files.flatMap(mentionsIn), ...awaited],
  }
}

function readContainer(container: YamlField, workload: KubeObject, find: Find): ReadContainer {
  const ownFields = new Map([
    ['metadata.namespace', workload.namespace || 'default'],
    ['metadata.name', `${workload.name}-0`],
  ])
  const fields = new Map<string, string | undefined>()
  const variables = new Map<string, WrittenSetting>()
  const unread: ImportedCall[] = []
  /** `$(NAME)` stands for an earlier variable. */
  const expanded = (written: WrittenSetting): WrittenSetting => ({
    ...written,
    text: written.text.replace(
      /\$\((\w+)\)/g,
      (whole, name) => variables.get(name)?.text.slice(0, 4096) ?? fields.get(name) ?? whole,
    ),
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
    const key = textAt(variable, 'name')
    const from = at(variable, 'valueFrom')
    const reference = at(from, 'configMapKeyRef')
    const value = at(variable, 'value') ?? at(find(reference), 'data', textAt(reference, 'key'))
    const source = value === undefined ? sourceOf(from, find) : null
    fields.set(key, ownFields.get(textAt(from, 'fieldRef', 'fieldPath')))
    if (value !== undefined) variables.set(key, expanded({ ...value, key }))
    if (source !== null) unread.push(...unreadCalls({ key, place: variable.place }, source))
  }
  const command = [...itemsAt(container, 'command'), ...itemsAt(container, 'args')].map(expanded)
  const { text: image, place } = at(container, 'image') ?? container
  return {
    container: {
      name: textAt(container, 'name'),
      image,
      place,
      command: joinedWords(command),
      variables: [...variables.values()],
    },
    calls: [...[...variables.values()].flatMap(callsInVariable), ...callsInCommand(command), ...unread],
  }
}

/** Where a value comes from that cannot be read; null if it describes the pod itself, or is not set. */
function sourceOf(from: YamlField | undefined, find: Find): string | null {
  if (at(from, 'secretKeyRef') !== undefined) return SECRET
  const reference = at(from, 'configMapKeyRef')
  if (reference !== undefined && find(reference) === undefined) return ABSENT
  // Kubernetes leaves the variable unset if an optional key is missing.
  if (reference !== undefined) return textAt(reference, 'optional') === 'true' ? null : 'a key that its ConfigMap lacks'
  return /hostIP|nodeName/.test(textAt(from, 'fieldRef', 'fieldPath')) ? 'its node' : null
}
