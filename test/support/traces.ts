/** Small traces for tests, in each of the formats. */

let count = 0
const idOf = length => (++count).toString(16).padStart(length, 'a')

/**
 * The spans of one request. A span is `{ service, kind, name, instance, resource, error, attributes, below }`, and those below it
 * follow each other in time. `late` starts a span after its parent has ended.
 */
export function request(root, at = 0) {
  const trace = idOf(32)
  const spans = []
  const add = ({ below = [], late = false, ...written }, parent, start) => {
    const span = {
      service: parent?.service,
      instance: parent?.instance,
      resource: parent?.resource,
      attributes: {},
      name: 'GET',
      ...written,
    }
    Object.assign(span, { trace, id: idOf(16), parent: parent?.id, start: late ? start + 500 : start })
    spans.push(span)
    span.end = below.reduce((time, child) => add(child, span, time), span.start + 1) + 1
    return late ? start : span.end
  }
  add(root, undefined, 1_700_000_000_000 + at)
  return spans
}

export const server = (service, route, status = 200, ...below) => ({
  ...{ service, kind: 'server', instance: '1', below },
  attributes: { 'http.request.method': 'GET', 'http.route': route, 'http.response.status_code': status },
})

/** A call over HTTP. With the status 0 the connection is refused. */
export const call = (service, status = 200, ...below) => ({
  kind: 'client',
  error: status === 0 ? 'ECONNREFUSED' : undefined,
  attributes: {
    ...{ 'http.request.method': 'GET', 'server.address': service },
    ...(status > 0 && { 'http.response.status_code': status }),
  },
  below: status === 0 ? [] : [server(service, '/', status, ...below)],
})

export const query = (system, host, name = 'SELECT', error = undefined) => ({
  ...{ kind: 'client', name, error },
  attributes: { 'db.system.name': system, 'server.address': host },
})

/** So many requests, a second apart. */
export const many = (length, rootOf) => Array.from({ length }, (_, i) => request(rootOf(i), 1000 * i)).flat()

const KINDS = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 }

const listed = attributes =>
  Object.entries(attributes).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
  }))

const resourceSpansOf = (span, idOf, kind) => ({
  resource: {
    attributes: listed({ 'service.name': span.service, 'service.instance.id': span.instance ?? '', ...span.resource }),
  },
  scopeSpans: [
    {
      spans: [
        {
          ...{ traceId: idOf(span.trace), spanId: idOf(span.id), parentSpanId: span.parent && idOf(span.parent) },
          ...{ name: span.name, kind, attributes: listed(span.attributes), links: span.links },
          ...{ startTimeUnixNano: `${span.start}000000`, endTimeUnixNano: `${span.end}000000` },
          status: span.error === undefined ? {} : { code: 2, message: span.error },
        },
      ],
    },
  ],
})

const tagsOf = span => ({ ...span.attributes, ...(span.error !== undefined && { error: span.error }) })

export const FORMATS = {
  'OTLP lines': spans =>
    spans
      .map(span => `${JSON.stringify({ resourceSpans: [resourceSpansOf(span, String, KINDS[span.kind])] })}\n`)
      .join(''),
  Tempo: spans => {
    const base64 = id => Buffer.from(id, 'hex').toString('base64')
    const batches = spans.map(span => resourceSpansOf(span, base64, `SPAN_KIND_${span.kind.toUpperCase()}`))
    return JSON.stringify({ batches }, null, 2)
  },
  Jaeger: spans => {
    const data = spans.map(span => ({
      processes: { p: { serviceName: span.service, tags: [{ key: 'hostname', value: span.instance }] } },
      spans: [
        {
          ...{ traceID: span.trace, spanID: span.id, operationName: span.name, processID: 'p' },
          references: span.parent && [{ refType: 'CHILD_OF', traceID: span.trace, spanID: span.parent }],
          ...{ startTime: 1000 * span.start, duration: 1000 * (span.end - span.start) },
          tags: Object.entries({ ...tagsOf(span), 'span.kind': span.kind }).map(([key, value]) => ({ key, value })),
        },
      ],
    }))
    return JSON.stringify({ data, total: 0, errors: null })
  },
  Zipkin: spans =>
    JSON.stringify([
      spans.map(span => ({
        ...{ traceId: span.trace, id: span.id, parentId: span.parent, name: span.name, kind: span.kind.toUpperCase() },
        ...{ timestamp: 1000 * span.start, duration: 1000 * (span.end - span.start), tags: tagsOf(span) },
        localEndpoint: { serviceName: span.service, ipv4: `10.0.0.${span.instance}` },
      })),
    ]),
}
