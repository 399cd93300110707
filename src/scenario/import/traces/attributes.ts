/**
 * The attributes that are read. The names are those of OpenTelemetry's semantic conventions and of its migration
 * guides for HTTP, databases and RPC, the newest first. Those of OpenTracing, Zipkin and Envoy follow.
 */
const NAMES = {
  method: ['http.request.method', 'http.method'],
  status: ['http.response.status_code', 'http.status_code'],
  route: ['http.route'],
  path: ['url.path', 'http.target', 'http.path', 'url.full', 'http.url'],
  url: ['url.full', 'http.url'],
  rpcSystem: ['rpc.system.name', 'rpc.system'],
  rpcStatus: [
    'rpc.status_code',
    'rpc.response.status_code',
    'rpc.grpc.status_code',
    'rpc.connect_rpc.error_code',
    'rpc.jsonrpc.error_code',
    'grpc.status_code',
  ],
  rpcService: ['rpc.service'],
  rpcMethod: ['rpc.method'],
  graphqlOperation: ['graphql.operation.type', 'graphql.operation.name', 'graphql.document'],
  graphqlField: ['graphql.field.name', 'graphql.field.path'],
  host: ['server.address', 'net.peer.name', 'peer.hostname'],
  port: ['server.port', 'net.peer.port', 'network.peer.port', 'net.sock.peer.port', 'peer.port'],
  address: ['network.peer.address', 'net.sock.peer.addr', 'net.peer.ip', 'peer.ipv4'],
  peer: ['service.peer.name', 'peer.service'],
  database: ['db.system.name', 'db.system', 'db.type'],
  databaseStatus: ['db.response.status_code'],
  command: ['db.operation.name', 'db.operation'],
  subject: ['db.query.summary', 'db.collection.name', 'db.sql.table', 'messaging.destination.name'],
  broker: ['messaging.system'],
  operation: ['messaging.operation.type', 'messaging.operation'],
  errorType: ['error.type'],
  errorTag: ['error'],
  errorMessage: ['otel.status_description', 'error.message'],
  exception: ['exception.type', 'exception.message'],
  spanStatus: ['otel.status_code'],
  kind: ['span.kind'],
  component: ['component'],
  service: ['service.name'],
  group: ['service.namespace'],
  namespace: ['k8s.namespace.name', 'istio.namespace'],
  workload: ['k8s.deployment.name', 'k8s.statefulset.name', 'k8s.daemonset.name'],
  application: ['istio.canonical_service'],
  environment: ['deployment.environment.name', 'deployment.environment'],
  pod: ['k8s.pod.name', 'k8s.pod.uid'],
  container: ['container.id'],
  machine: ['host.name', 'host.id', 'hostname', 'ip'],
  instance: ['service.instance.id', 'client-uuid'],
  process: ['process.pid', 'client-uuid'],
  envoyNode: ['node_id'],
} as const

export const KNOWN_ATTRIBUTES: ReadonlySet<string> = new Set(Object.values(NAMES).flat())

/** Only those of `KNOWN_ATTRIBUTES`. */
export type Attributes = ReadonlyMap<string, string>

export function stated(attributes: Attributes, what: keyof typeof NAMES): string {
  for (const name of NAMES[what]) {
    const value = attributes.get(name)
    if (value) return value
  }
  return ''
}

/** A span as all formats have it. */
export interface WrittenSpan {
  readonly trace: string
  readonly id: string
  readonly parent: string
  readonly link: readonly [trace: string, span: string] | null
  readonly name: string
  /** In any spelling; empty if it is not stated. */
  readonly kind: string
  readonly start: number
  readonly end: number
  /** The message of an error, which may be empty; null without an error. */
  readonly error: string | null
  readonly attributes: Attributes
}
