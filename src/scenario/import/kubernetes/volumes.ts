/** The volumes of a pod that outlive it. */
import { isDataBind, isDataTarget } from '../data-mounts.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import type { System } from '../system.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import type { KubeObject } from './objects.js'
import { containersOf } from './pods.js'

/** These kinds end with their pod, or have only what the cluster puts there. Any other kind is a disk or a share. */
const TRANSIENT = [
  'emptyDir',
  'ephemeral',
  'configMap',
  'secret',
  'projected',
  'downwardAPI',
  'image',
  'gitRepo',
  'csi',
]

const isReadOnly = (field: YamlField | undefined): boolean => textAt(field, 'readOnly') === 'true'

/** The first persistent volume that a container can write its data to; undefined if there is none. */
export function findDataVolume(
  spec: YamlField | undefined,
  pod: YamlField,
  claims: readonly KubeObject[],
): YamlField | undefined {
  const mounts = containersOf(pod).flatMap(one => [...itemsAt(one, 'volumeMounts'), ...itemsAt(one, 'volumeDevices')])
  const mountsNamed = (name: string): YamlField[] => mounts.filter(mount => textAt(mount, 'name') === name)
  const writablePaths = (name: string): string[] =>
    mountsNamed(name).flatMap(mount => (isReadOnly(mount) ? [] : textAt(mount, 'mountPath')))
  // A claim exists to keep data. If no mount of it is in the files, an overlay or a webhook may add one.
  const isClaimUsed = (name: string): boolean =>
    mountsNamed(name).length === 0 || writablePaths(name).some(isDataTarget)
  const holdsData = (volume: YamlField): boolean => {
    const name = textAt(volume, 'name')
    const source = volume.inner.find(({ key, kind }) => key !== 'name' && kind === 'map')
    if (source === undefined || TRANSIENT.includes(source.key) || isReadOnly(source)) return false
    if (source.key === 'hostPath') {
      if (/Socket|CharDevice/.test(textAt(source, 'type'))) return false
      return writablePaths(name).some(target => isDataBind(textAt(source, 'path'), target))
    }
    const claim = claims.find(one => one.name === textAt(source, 'claimName'))
    return isWritable(claim?.spec) && isClaimUsed(name)
  }
  const template = itemsAt(spec, 'volumeClaimTemplates').find(
    one => isWritable(at(one, 'spec')) && isClaimUsed(textAt(one, 'metadata', 'name')),
  )
  return template ?? itemsAt(pod, 'volumes').find(holdsData)
}

function isWritable(claim: YamlField | undefined): boolean {
  const modes = itemsAt(claim, 'accessModes')
  return modes.length === 0 || modes.some(({ text }) => text !== 'ReadOnlyMany')
}

/**
 * The key `access`, if the pods share a volume that attaches to one node. Lists the volumes that tie a pod to a node or a
 * server in a way that neither that nor `volume` describes.
 */
export function readVolumes(
  system: System,
  { kind, spec }: KubeObject,
  pod: YamlField,
  claims: readonly KubeObject[],
  mayAttach: boolean,
): OutputEntry[] {
  const access: OutputEntry[] = []
  for (const volume of itemsAt(pod, 'volumes')) {
    const source = volume.inner.find(({ key, kind }) => key !== 'name' && kind === 'map')
    if (source === undefined || (TRANSIENT.includes(source.key) && source.key !== 'csi')) continue
    if (source.key === 'persistentVolumeClaim') {
      const modes = itemsAt(claims.find(({ name }) => name === textAt(source, 'claimName'))?.spec, 'accessModes')
      // The single pod of a StatefulSet waits for its lost node anyway.
      const waits = /^(StatefulSet|Pod)$/.test(kind) && (textAt(spec, 'replicas') || '1') === '1'
      if (waits || modes.some(({ text }) => text.endsWith('Many'))) continue
      if (modes.some(({ text }) => text === 'ReadWriteOncePod'))
        system.omit(source.place, 'only one pod at a time can use a `ReadWriteOncePod` volume, which is not modelled')
      if (!mayAttach) {
        system.omit(
          source.place,
          'a `ReadWriteOnce` volume attaches to one node, and stays there until its pods are gone',
        )
      } else if (modes.length > 0) access.unshift(entry('access', 'ReadWriteOnce', modes[0].place))
      else access.push(guess('access', 'ReadWriteOnce', 'or ReadWriteMany', source.place))
    } else if (source.key !== 'hostPath') {
      system.omit(source.place, 'this volume needs a disk, a server or a driver that is not modelled')
    } else if (kind !== 'DaemonSet' && findDataVolume(undefined, pod, claims) === volume) {
      system.omit(source.place, 'the data in a `hostPath` stays on its node, but here the pods move')
    }
  }
  return access.slice(0, 1)
}
