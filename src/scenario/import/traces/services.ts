/** Which processes are one service. */
import { mayShareNamespace } from '../system.js'
import type { Sender, SpanStore } from './spans.js'

/** A service that sends spans. */
export interface TracedService {
  readonly name: string
  /** That of Kubernetes, or empty. */
  readonly namespace: string
  /** Other names of it, such as that of its Deployment. */
  readonly aliases: Set<string>
  /** The interfaces of the RPCs that it serves. */
  readonly interfaces: Set<string>
  /** Whether it takes requests or messages. A load generator or a browser does not. */
  serves: boolean
  reportsGraphqlErrors: boolean
}

/** `cartservice` for `Cart_Service`. */
export const plainName = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

export function servicesOf(store: SpanStore): Map<Sender, TracedService> {
  const services = new Map<Sender, TracedService>()
  const owners = ownersOf([...store.senders])
  for (const namesakes of Map.groupBy(owners, ({ owner }) => `${owner.group}\n${owner.name}`).values()) {
    const stated = [...new Set(namesakes.flatMap(({ sender }) => sender.namespace || []))]
    const onlyNamespace = stated.length === 1 ? stated[0] : ''
    for (const [namespace, own] of Map.groupBy(namesakes, ({ sender }) => sender.namespace || onlyNamespace)) {
      const service: TracedService = {
        name: own[0].owner.name,
        namespace,
        aliases: new Set(own.flatMap(({ sender }) => sender.workload || sender.application || [])),
        interfaces: new Set(),
        serves: false,
        reportsGraphqlErrors: false,
      }
      for (const { sender } of own) services.set(sender, service)
    }
  }
  for (const spans of store.traces.values()) {
    for (const { sender, kind, rpc, graphql } of spans) {
      if (sender === null) continue
      const service = services.get(sender)!
      service.serves ||= kind === 'server' || kind === 'consumer'
      service.reportsGraphqlErrors ||= graphql === 'reporting'
      if (kind === 'server' && rpc !== '') service.interfaces.add(rpc)
    }
  }
  return services
}

interface OwnedSender {
  readonly sender: Sender
  readonly owner: Pick<Sender, 'name' | 'group'>
}

/** A sidecar belongs to the application in its pod, or else to the one that it names. */
function ownersOf(senders: readonly Sender[]): OwnedSender[] {
  const applications = senders.filter(({ application }) => application === '')
  const byPod = Map.groupBy(applications, ({ pod, host }) => pod || host)
  const byName = Map.groupBy(applications, ({ name }) => plainName(name))
  const byWorkload = Map.groupBy(applications, ({ workload }) => workload)
  return senders.map(sender => {
    const { application, pod, namespace, group } = sender
    if (application === '') return { sender, owner: sender }
    const candidates = [pod && byPod.get(pod), byName.get(plainName(application)), byWorkload.get(application)]
    const owner = candidates.flatMap(some => some || []).find(other => mayShareNamespace(other.namespace, namespace))
    return { sender, owner: owner ?? { name: application, group } }
  })
}
