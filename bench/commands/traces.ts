// The import of a million spans, in turns with `nines run web-shop`.
import { closeSync, openSync, rmSync, writeSync } from 'node:fs'
import { median } from '../support/machine.js'
import { publish } from '../support/performance-page.js'
import { run } from '../support/process.js'

const ROUNDS = 3
const SPANS = 1_000_000
const SERVICES = 50
const BATCH = 512
const FILE = '.cache/bench/traces.jsonl'

const listed = (attributes: Record<string, string>): object[] =>
  Object.entries(attributes).map(([key, stringValue]) => ({ key, value: { stringValue } }))

/** Each request calls seven services in a row, and each span has the usual attributes of HTTP. */
function writeTraces(): void {
  const file = openSync(FILE, 'w')
  const batches = new Map<number, object[]>()
  const flush = (service: number): void => {
    const resource = { attributes: listed({ 'service.name': `service-${service}`, 'service.instance.id': 'a' }) }
    writeSync(
      file,
      `${JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: batches.get(service) }] }] })}\n`,
    )
    batches.delete(service)
  }
  let count = 0
  const add = (request: number, service: number, kind: number, parent: string, host: string): string => {
    const spanId = (2 ** 52 + ++count).toString(16).padStart(16, 'b')
    const path = `/${'abcdefghijkl'[request % 12]}`
    const attributes = listed({
      ...{
        'http.request.method': 'GET',
        'http.response.status_code': '200',
        'http.route': path,
        'server.address': host,
      },
      ...{
        'url.full': `http://${host}${path}?page=${request}`,
        'network.protocol.version': '1.1',
        'user_agent.original': 'bench',
      },
    })
    const times = { startTimeUnixNano: `${1.7e12 + request}000000`, endTimeUnixNano: `${1.7e12 + request + 9}000000` }
    const span = {
      traceId: request.toString(16).padStart(32, 'a'),
      spanId,
      parentSpanId: parent,
      name: 'GET',
      kind,
      ...times,
      attributes,
    }
    if (!batches.has(service)) batches.set(service, [])
    if (batches.get(service)!.push(span) === BATCH) flush(service)
    return spanId
  }
  for (let request = 0; count < SPANS; request++) {
    const root = add(request, 0, 2, '', 'service-0')
    for (let call = 0; call < 7; call++) {
      const callee = 1 + (((request % 12) * 4 + call) % (SERVICES - 1))
      add(request, callee, 2, add(request, 0, 3, root, `service-${callee}`), `service-${callee}`)
    }
  }
  for (const service of [...batches.keys()]) flush(service)
  closeSync(file)
}

writeTraces()
const rounds = Array.from({ length: ROUNDS }, () => ({
  unit: run(['dist/cli/main.js', 'run', 'web-shop', '--workers', '1']).cpu,
  ...run(['dist/cli/main.js', 'init', '--import', FILE, '--force', '.cache/bench/traces.yaml']),
}))
rmSync(FILE)

publish('traces', [
  ['spans', 'seconds', 'times as long as `nines run web-shop`', 'peak MB'],
  [
    '1,000,000',
    median(rounds.map(({ cpu }) => cpu)).toFixed(1),
    median(rounds.map(({ cpu, unit }) => cpu / unit)).toFixed(0),
    median(rounds.map(({ memory }) => memory / 1e6)).toFixed(0),
  ],
])
