/** Reads the items of OTLP JSON, of Tempo, of Jaeger and of Zipkin v2. Fields of a wrong type count as absent. */
import { KNOWN_ATTRIBUTES, type WrittenSpan } from './attributes.js'
import { addSpan, senderOf } from './conventions.js'
import type { Sender, SpanStore } from './spans.js'

type Fields = { readonly [key: string]: unknown }

const NO_FIELDS: Fields = {}
const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : NO_FIELDS
const listOf = (value: unknown): readonly Fields[] => (Array.isArray(value) ? value.map(fieldsOf) : [])
const textOf = (value: unknown): string => (typeof value === 'object' || value === undefined ? '' : String(value))
const timeOf = (value: unknown): number => Number(textOf(value)) || Number.NaN

/** What an item is if it has no spans that can be read. */
export type OtherItem = 'logs or metrics' | 'graph' | 'search result' | 'Zipkin v1' | 'span without ids' | 'unknown'

/** Adds the spans of items to a store. */
export class ItemReader {
  readonly others = new Map<OtherItem, number>()
  readonly #store: SpanStore

  constructor(store: SpanStore) {
    this.#store = store
  }

  read(value: unknown): void {
    const item = fieldsOf(value)
    const inner = item.resourceSpans ?? item.resource_spans ?? item.batches ?? item.data ?? item.trace ?? item.result
    const scopes = item.scopeSpans ?? item.scope_spans ?? item.instrumentationLibrarySpans
    if (scopes !== undefined) this.#readOtlp(item, scopes)
    else if (typeof inner === 'object') for (const part of [inner].flat()) this.read(part)
    else if (item.processes !== undefined) this.#readJaeger(listOf(item.spans), fieldsOf(item.processes))
    else if (item.process !== undefined && item.spanID !== undefined) this.#readJaeger([item], NO_FIELDS)
    else if (item.traceId !== undefined && item.id !== undefined && !isOfZipkin1(item)) this.#readZipkin(item)
    else if (item.resource === undefined && Object.keys(item).length > 0) this.#count(otherKindOf(item))
  }

  #count(kind: OtherItem): void {
    this.others.set(kind, (this.others.get(kind) ?? 0) + 1)
  }

  #add(sender: Sender | null, span: WrittenSpan): void {
    if (span.trace === '' || span.id === '') this.#count('span without ids')
    else addSpan(this.#store, sender, span)
  }

  #readOtlp({ resource }: Fields, scopes: unknown): void {
    const sender = senderOf(this.#store, attributesOf(fieldsOf(resource).attributes))
    for (const span of listOf(scopes).flatMap(scope => listOf(scope.spans))) {
      const parent = idOf(span.parentSpanId ?? span.parent_span_id)
      const [link] = parent === '' ? listOf(span.links) : []
      const { code, message } = fieldsOf(span.status)
      const isError = code === 2 || code === '2' || code === 'STATUS_CODE_ERROR'
      const events = isError ? listOf(span.events).flatMap(event => [...attributesOf(event.attributes).values()]) : []
      const attributes = attributesOf(span.attributes)
      // A success and an exception become attributes, so that one rule reads all formats.
      if (code === 1 || code === '1' || code === 'STATUS_CODE_OK') attributes.set('otel.status_code', 'OK')
      if (listOf(span.events).some(({ name }) => name === 'exception')) attributes.set('exception.type', 'exception')
      this.#add(sender, {
        trace: idOf(span.traceId ?? span.trace_id),
        id: idOf(span.spanId ?? span.span_id),
        parent,
        link: link === undefined ? null : [idOf(link.traceId ?? link.trace_id), idOf(link.spanId ?? link.span_id)],
        name: textOf(span.name),
        kind: textOf(span.kind),
        // Nanoseconds exceed 2^53, but a double keeps their microseconds.
        start: timeOf(span.startTimeUnixNano ?? span.start_time_unix_nano) / 1000,
        end: timeOf(span.endTimeUnixNano ?? span.end_time_unix_nano) / 1000,
        error: isError ? [textOf(message), ...events].join(' ') : null,
        attributes,
      })
    }
  }

  #readJaeger(spans: readonly Fields[], processes: Fields): void {
    const senders = new Map<Fields, Sender | null>()
    for (const span of spans) {
      const process = fieldsOf(span.process ?? processes[textOf(span.processID)])
      if (!senders.has(process))
        senders.set(process, senderOf(this.#store, attributesOf(process.tags), textOf(process.serviceName)))
      const trace = idOf(span.traceID)
      const references = listOf(span.references)
      const above = references.find(({ refType, traceID }) => refType === 'CHILD_OF' && idOf(traceID) === trace)
      const parent = idOf(above?.spanID ?? span.parentSpanID)
      const start = timeOf(span.startTime)
      const attributes = attributesOf(span.tags)
      const logs = attributes.get('error') === 'true' ? listOf(span.logs).flatMap(({ fields }) => listOf(fields)) : null
      this.#add(senders.get(process) ?? null, {
        trace,
        id: idOf(span.spanID),
        parent,
        name: textOf(span.operationName),
        kind: '',
        attributes,
        link: parent === '' && references.length > 0 ? [idOf(references[0].traceID), idOf(references[0].spanID)] : null,
        start,
        end: start + Number(textOf(span.duration)),
        error: logs?.map(({ value }) => textOf(value)).join(' ') ?? null,
      })
    }
  }

  #readZipkin(span: Fields): void {
    const local = fieldsOf(span.localEndpoint)
    const remote = fieldsOf(span.remoteEndpoint)
    const tags = Object.entries(fieldsOf(span.tags))
    const attributes = new Map<string, string>([
      ['peer.service', textOf(remote.serviceName)],
      ['peer.ipv4', textOf(remote.ipv4)],
      ['peer.port', textOf(remote.port)],
      ['ip', textOf(local.ipv4 ?? local.ipv6)],
      // Brave names a product only in the keys of its tags.
      ['db.type', tags.map(([key]) => /^(cassandra|mongodb|sql)\./.exec(key)?.[1]).find(Boolean) ?? ''],
      ...tags.filter(([key]) => KNOWN_ATTRIBUTES.has(key)).map(([key, value]) => [key, textOf(value)] as const),
    ])
    const start = timeOf(span.timestamp)
    this.#add(senderOf(this.#store, attributes, textOf(local.serviceName)), {
      trace: idOf(span.traceId),
      id: idOf(span.id),
      parent: idOf(span.parentId),
      link: null,
      name: textOf(span.name),
      kind: textOf(span.kind),
      error: null,
      attributes,
      start,
      end: start + timeOf(span.duration),
    })
  }
}

/** Version 1 has its endpoints in annotations. */
const isOfZipkin1 = ({ binaryAnnotations, annotations }: Fields): boolean =>
  binaryAnnotations !== undefined || listOf(annotations).some(({ endpoint }) => endpoint !== undefined)

function otherKindOf(item: Fields): OtherItem {
  if ((item.resourceLogs ?? item.resourceMetrics ?? item.resourceProfiles) !== undefined) return 'logs or metrics'
  if (item.callCount !== undefined) return 'graph'
  if (listOf(item.traces).some(({ traceID }) => traceID !== undefined)) return 'search result'
  return isOfZipkin1(item) ? 'Zipkin v1' : 'unknown'
}

/** OTLP wraps each value in an object that names its type, and Jaeger does not. */
function attributesOf(list: unknown): Map<string, string> {
  const attributes = new Map<string, string>()
  if (!Array.isArray(list)) return attributes
  for (const attribute of list) {
    const key = attribute?.key
    if (!KNOWN_ATTRIBUTES.has(key)) continue
    const { value } = attribute
    attributes.set(key, textOf(typeof value === 'object' ? Object.values(value ?? NO_FIELDS)[0] : value))
  }
  return attributes
}

/** OTLP demands hex, but Tempo writes base64, and Jaeger leaves out leading zeros. An id of zeros is none. */
function idOf(value: unknown): string {
  const text = textOf(value)
  if (/^[1-9a-f][\da-f]*$/.test(text)) return text
  const isBase64 = /^([\w+/-]{11}=|[\w+/-]{22}==)$/.test(text)
  const bytes = isBase64 ? [...atob(text.replaceAll('-', '+').replaceAll('_', '/'))] : null
  const hex = bytes?.map(byte => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('') ?? text
  return hex.toLowerCase().replace(/^0+/, '')
}
