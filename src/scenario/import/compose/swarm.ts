import type { ImportedUnit, System } from '../system.js'
import { count, read } from '../values.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import type { ComposeProject } from './project.js'

export const SWARM_MACHINES = 3

/** Whether the container has a fixed port on an address that others reach. */
export const publishesPort = (service: YamlField): boolean =>
  itemsAt(service, 'ports').some(port =>
    port.kind === 'map'
      ? at(port, 'published') !== undefined && !textAt(port, 'host_ip').startsWith('127.')
      : port.text.includes(':') && !/^(127\.|\[?::1|localhost)/.test(port.text),
  )

/** Whether the files are for `docker stack deploy`. Nothing in them says so, but some settings work only there. */
export function isStack({ services, documents }: ComposeProject): boolean {
  const has = (...path: string[]): boolean => services.some(service => at(service, ...path) !== undefined)
  const networks = documents.flatMap(document => itemsAt(document, 'networks'))
  // On one host, a second replica could not get the port.
  const sharesPort = (service: YamlField): boolean =>
    Number(textAt(service, 'deploy', 'replicas')) > 1 &&
    publishesPort(service) &&
    !itemsAt(service, 'ports').some(({ text }) => /\d-\d/.test(text))
  const isNamedSo = documents.some(({ place }) =>
    /swarm[^/\\]*$|(^|[/\\]|docker-)stack\.ya?ml$/.test(place.source.file),
  )
  const isOfVersion3 = documents.some(document => textAt(document, 'version').startsWith('3'))
  const usesDeploy = isOfVersion3 && (has('deploy', 'restart_policy') || has('deploy', 'replicas'))
  return (
    ['placement', 'update_config', 'rollback_config', 'endpoint_mode', 'labels'].some(key => has('deploy', key)) ||
    services.some(service => textAt(service, 'deploy', 'mode') === 'global' || sharesPort(service)) ||
    networks.some(network => textAt(network, 'driver') === 'overlay') ||
    // Swarm ignores these keys.
    ((isNamedSo || usesDeploy) && !['restart', 'build', 'container_name'].some(key => has(key)))
  )
}

/** The hosts that a service of a stack needs. */
export function placementOf(
  system: System,
  service: YamlField,
  replicas: number,
): Pick<ImportedUnit, 'machines' | 'pinnedTo'> {
  const placement = at(service, 'deploy', 'placement')
  const most = read(at(placement, 'max_replicas_per_node'), count, 0)
  const machines = Math.max(SWARM_MACHINES, most === 0 ? 0 : Math.ceil(replicas / most))
  const constraints = itemsAt(placement, 'constraints')
  // Several replicas on managers suggest several managers.
  const pin = constraints.find(
    ({ text }) => /^node\.(hostname|id) *==/.test(text) || (replicas === 1 && /^node\.role *== *manager/.test(text)),
  )
  // The hosts of a draft are those that can run its images.
  const others = constraints.filter(one => one !== pin && !one.text.startsWith('node.platform.'))
  for (const { place } of [...others, ...itemsAt(placement, 'preferences')])
    system.omit(place, 'this rule of placement is not modelled')
  return { machines, pinnedTo: pin?.text.replace(/.*== */, '') }
}
