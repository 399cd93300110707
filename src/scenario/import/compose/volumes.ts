/** The volumes of a service that outlive its containers. */
import { isDataBind, isDataTarget } from '../data-mounts.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'

interface Mount {
  readonly type: string
  /** Empty for an anonymous volume, which `docker compose up` hands to the next container. */
  readonly source: string
  readonly target: string
  readonly isReadOnly: boolean
}

/** The long form, or `SOURCE:TARGET:OPTIONS`. A source is a path unless it is a plain name. */
function readMount(mount: YamlField): Mount {
  if (mount.kind === 'map') {
    const isReadOnly = textAt(mount, 'read_only') === 'true'
    return { type: textAt(mount, 'type'), source: textAt(mount, 'source'), target: textAt(mount, 'target'), isReadOnly }
  }
  // A drive of Windows and a variable without a value may have colons of their own.
  const [source, target, options = ''] = mount.text.replace(/^[a-z]:(?=[\\/].*:\/)|\$\{[^}]*\}/gi, '$$path').split(':')
  if (target === undefined) return { type: 'volume', source: '', target: source, isReadOnly: false }
  const type = /^\w[\w.-]*$/.test(source) ? 'volume' : 'bind'
  return { type, source, target, isReadOnly: options.split(',').includes('ro') }
}

/** The first volume or folder of the host that the service can write its data to; undefined if there is none. */
export function findDataVolume(service: YamlField, documents: readonly YamlField[]): YamlField | undefined {
  const isInMemory = (name: string): boolean =>
    documents.some(document => textAt(at(document, 'volumes', name), 'driver_opts', 'type') === 'tmpfs')
  const context = textAt(service, 'build') || textAt(service, 'build', 'context')
  // Files for development mount the source code over that of the image.
  const sources = context === '' ? ['.'] : ['.', context, `${context}/src`]
  const isSourceCode = (path: string): boolean => sources.map(trimmed).includes(trimmed(path))
  return itemsAt(service, 'volumes').find(field => {
    const { type, source, target, isReadOnly } = readMount(field)
    if (isReadOnly) return false
    if (type === 'bind') return isDataBind(source, target) && !isSourceCode(source)
    return (type === 'volume' || type === 'cluster') && isDataTarget(target) && !isInMemory(source)
  })
}

/** The mounts of volumes that are not on the disk or in the memory of the host, such as those of NFS. */
export function findRemoteVolumes(service: YamlField, documents: readonly YamlField[]): YamlField[] {
  const isRemote = (volume: YamlField | undefined): boolean =>
    !/^(local|)$/.test(textAt(volume, 'driver')) ||
    !/^(none|bind|tmpfs|ext\d|xfs|btrfs|)$/.test(textAt(volume, 'driver_opts', 'type'))
  return itemsAt(service, 'volumes').filter(mount =>
    documents.some(document => isRemote(at(document, 'volumes', readMount(mount).source))),
  )
}

/** `app` for `./app/`, and an empty text for the folder of the project. */
const trimmed = (path: string): string => path.replace(/^\.(\/|$)/, '').replace(/\/$/, '')
