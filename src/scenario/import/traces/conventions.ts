/** What the attributes of a span and of its process mean. */
import { type Attributes, stated, type WrittenSpan } from './attributes.js'
import { graphqlOf, isUnreachable, outcomeOf } from './outcomes.js'
import { methodIn, RPC_NAME, routeOfName, routeOfPath, routeOfTemplate, withoutIds } from './route-names.js'
import type { Peer, Sender, SpanKind, SpanStore } from './spans.js'

export function senderOf(store: SpanStore, resource: Attributes, name = stated(resource, 'service')): Sender | null {
  // Zipkin writes this word for a span without a service.
  if (name === '' || name === 'unknown') return null
  return store.sender({
    name,
    group: stated(resource, 'group'),
    namespace: stated(resource, 'namespace'),
    workload: stated(resource, 'workload'),
    application: stated(resource, 'application'),
    environment: stated(resource, 'environment').replace(/^(prd|prod|production)$/i, 'production'),
    pod: stated(resource, 'pod'),
    container: stated(resource, 'container'),
    host: stated(resource, 'machine'),
    instance: stated(resource, 'instance'),
    hasProcessId: stated(resource, 'process') !== '',
  })
}

/** Envoy describes itself in each span. Istio names it `sidecar~ADDRESS~POD.NAMESPACE~DOMAIN`. */
function proxyOf(sender: Sender, attributes: Attributes): Sender {
  const node = stated(attributes, 'envoyNode')
  const [, pod = '', namespace = ''] = /^\w+~[^~]*~([^~]+)\.([^.~]+)~/.exec(node) ?? []
  const nameInMesh = pod === '' ? '' : sender.name.replace(`.${namespace}`, '')
  return {
    ...sender,
    namespace: stated(attributes, 'namespace') || namespace || sender.namespace,
    application: stated(attributes, 'application') || sender.application || nameInMesh,
    pod: pod || sender.pod,
    // All replicas of an Envoy may have one id, so a host says more.
    instance: sender.instance || (sender.host === '' ? node : ''),
  }
}

export function addSpan(store: SpanStore, sender: Sender | null, written: WrittenSpan): void {
  const { id, parent, link, start, end, attributes } = written
  const kind = kindOf(written)
  const isCall = kind === 'client' || kind === 'producer'
  const isProxy = stated(attributes, 'component') === 'proxy'
  const rpc = interfaceOf(written)
  const peer = isCall || kind === 'consumer' ? peerOf(written, kind, rpc) : null
  const outcome = outcomeOf(written, isCall && peer?.kind !== 'host')
  store.add(written.trace, {
    id,
    parent,
    link,
    sender: isProxy && sender !== null ? store.sender(proxyOf(sender, attributes)) : sender,
    kind,
    start,
    end,
    outcome,
    isUnreachable: outcome === 'failed' && isUnreachable(written),
    route: isCall ? '' : store.shared(routeOf(written)),
    hasRoute: attributes.has('http.route'),
    isRouteDeclared:
      stated(attributes, 'route') + stated(attributes, 'rpcMethod') !== '' ||
      (rpc !== '' && stated(attributes, 'path') === ''),
    operation: store.shared(operationOf(written, peer, rpc)),
    rpc: store.shared(rpc),
    graphql: isCall ? null : graphqlOf(written),
    peer: peer && store.peer(peer),
    readsCache: peer?.kind === 'cache' && !CACHE_WRITE.test(stated(attributes, 'command') || written.name),
    isProxy,
  })
}

/** In the order of their numbers in OTLP. */
const KINDS: readonly SpanKind[] = ['unstated', 'internal', 'server', 'client', 'producer', 'consumer']

function kindOf({ kind: written, attributes }: WrittenSpan): SpanKind {
  const text = (written || stated(attributes, 'kind')).toLowerCase()
  const kind = KINDS[Number(text)] ?? KINDS.find(name => text.endsWith(name)) ?? 'unstated'
  // By the conventions, a poll and an acknowledgement are spans of a client, and so may a send be.
  const operation = stated(attributes, 'operation')
  if (/^(receive|settle|process|deliver)$/.test(operation)) return 'consumer'
  if (kind === 'client' && /^(send|publish)$/.test(operation)) return 'producer'
  return (kind === 'internal' || kind === 'unstated') && stated(attributes, 'database') !== '' ? 'client' : kind
}

function routeOf({ name, attributes }: WrittenSpan): string {
  const method = methodIn(stated(attributes, 'method') || name)
  const template = stated(attributes, 'route')
  if (template !== '') return `${method} ${routeOfTemplate(template)}`.trim()
  const rpcMethod = stated(attributes, 'rpcMethod')
  if (rpcMethod !== '') return routeOfName(rpcMethod.replace(/.*\//, ''))
  const path = stated(attributes, 'path')
  return `${method} ${path === '' ? routeOfName(name) : routeOfPath(path.replace(/^(?=[\w-]*(\/|$))/, '/'))}`.trim()
}

function interfaceOf({ name, attributes }: WrittenSpan): string {
  const [, named = ''] = RPC_NAME.exec(stated(attributes, 'rpcMethod') || name) ?? []
  return asName(stated(attributes, 'rpcService') || named)
}

/** The client and the server of a call get the same text, as far as they state it. */
function operationOf({ name, attributes }: WrittenSpan, peer: Peer | null, rpc: string): string {
  if (peer !== null && peer.kind !== 'host')
    return `${stated(attributes, 'command') || name} ${stated(attributes, 'subject')}`
  const rpcMethod = stated(attributes, 'rpcMethod')
  if (rpc !== '' || rpcMethod !== '') return `${rpc}/${(rpcMethod || name).replace(/.*\//, '')}`
  const path = stated(attributes, 'route') || stated(attributes, 'path')
  if (path !== '') return `${stated(attributes, 'method')} ${withoutIds(path)}`
  return peer === null ? name : ''
}

const CACHE = /^(redis|valkey|memcached?)$/
const CACHE_WRITE = /(^|[ .:_-])(p?setn?e?x?|[hm]set|add|del|incr|decr|expire|[lr]push|publish|connect)/i
/** They run inside their client. */
const EMBEDDED = /^(sqlite|h2|h2database|derby|hsqldb)$/
/** Zipkin has no attribute for the product, and often names the peer after it. */
const DATABASE = /^(mysql|mariadb|postgres(ql)?|cassandra|mongo(db)?|elasticsearch)$/
const HOST = /^(?:[\w+.-]+:\/\/+)?(?:[^/?#]*@)?(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?(?:[/?#,]|$)/i

const asName = (text: string): string => (/^[\w./-]{1,253}$/.test(text) ? text.toLowerCase() : '')

function peerOf({ attributes }: WrittenSpan, kind: SpanKind, rpc: string): Peer | null {
  const name = asName(stated(attributes, 'peer'))
  const product = asName(stated(attributes, 'database') || stated(attributes, 'broker'))
  const system = product || (CACHE.test(name) || DATABASE.test(name) ? name : '')
  if (EMBEDDED.test(system)) return null
  const written = stated(attributes, 'host') || stated(attributes, 'url') || stated(attributes, 'address')
  const [, host = '', port = stated(attributes, 'port')] =
    HOST.exec(written.replace(/^::ffff:/, '').replace(/^::1$/, 'localhost')) ?? []
  const isBroker = kind !== 'client' || stated(attributes, 'broker') !== ''
  return {
    kind: isBroker ? 'broker' : CACHE.test(system) ? 'cache' : system === '' ? 'host' : 'database',
    system,
    host: host.toLowerCase().replace(/\.$/, ''),
    port: /^\d+$/.test(port) ? port : '',
    name,
    rpc,
  }
}
