import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { JsonItems } from '../../../src/scenario/import/traces/json-items.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { fake, nines } from '../../app/cli/fake-environment.js'
import { costly } from '../../support/costly.js'
import { call, FORMATS, many, query, request, server } from '../../support/traces.js'
import { imported, tried } from './importing.js'
import { cart, draftOf, lines, needsIn, needsOf } from './traced.js'

const SHOP = many(100, i => ({
  ...cart(
    i % 20 === 0 ? 500 : 200,
    call('tips', i % 10 === 1 ? 0 : 200, query('mongodb', 'vectors')),
    ...(i % 4 === 3 ? [call('fraud')] : []),
    i % 20 === 0 ? call('stock', 503) : call('stock', 200, query('postgresql', 'stock-db')),
  ),
  instance: String(i % 3),
}))

async function onBytes(bytes) {
  const on = fake()
  const code = await nines('init - --import traces.json', {
    ...on,
    environment: { ...on.environment, files: { ...on.environment.files, read: async () => bytes } },
  })
  return { code, text: on.out(), err: on.err().replace(/\s+/g, ' ') }
}

describe('an import of traces', () => {
  it('gives each route what it needs, with the evidence', async () => {
    const draft = await draftOf(SHOP)
    const needs = { web: 'hard', tips: 'soft', vectors: 'soft', fraud: '27%', stock: 'hard', 'stock-db': 'hard' }
    expect(needsIn(draft)).toEqual(needs)
    expect(draft.text).toMatch(/tips: soft \} +# soft: 10 of 10 failures were absorbed/)
    expect(draft.text).toMatch(/vectors: soft \} +# soft: reached only through tips/)
    expect(draft.text).toMatch(/stock +# needed: 5 of 5 failures were fatal/)
    expect(draft.text).toMatch(/fraud: 27% \} +# FILL IN: never failed in 25 calls/)
    expect(draft.said.nodes.web.count).toBe(3)
    expect(draft.said.expect).toEqual(['availability(get-cart) >= 99.9%'])
    expect(draft.err).toContain('failures have decided: 3 of 5')
  })

  costly.each(Object.keys(FORMATS))(
    'gives the same from %s, in any order, twice, packed or in UTF-16',
    async format => {
      const { said } = await draftOf(SHOP)
      const text = FORMATS[format](SHOP)
      expect((await imported({ 'traces.json': text })).said).toEqual(said)
      const mixed = await imported({ 'traces.json': FORMATS[format]([...SHOP.toReversed(), ...SHOP]) })
      expect(needsIn(mixed)).toEqual(needsIn({ said }))
      const plain = await onBytes(Buffer.from(text))
      expect(await onBytes(gzipSync(text))).toEqual(plain)
      expect(await onBytes(Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'))).toEqual(plain)
    },
  )

  it('finds the same items wherever chunks end', () => {
    const items = [{ a: 'x\\"}]', b: [{ c: '\\' }] }, { resource: {} }]
    const text = `${JSON.stringify({ data: items, total: '}' })}\n${JSON.stringify([[items[0]]])}${JSON.stringify(items[0])}`
    for (const size of [1, 2, 3, 7, 50]) {
      const found = []
      const splitter = new JsonItems(item => found.push(item))
      for (let at = 0; at < 8 * text.length; at += size) splitter.push(text.repeat(8).slice(at, at + size))
      splitter.end()
      expect(found).toEqual(
        Array(8)
          .fill([...items, items[0], items[0]])
          .flat(),
      )
    }
  })
})

describe('a call is not soft', () => {
  it.each([
    ['after four failures', i => cart(200, call('tips', i < 4 ? 503 : 200))],
    ['after a 4xx', () => cart(200, call('tips', 404))],
    ['if a retry has helped', () => cart(200, call('tips', 503), call('tips'))],
    ['if the request ends with a 4xx', i => (i < 10 ? cart(401, call('tips', 0)) : cart(200, call('tips')))],
    ['after errors that a database reports', () => cart(200, query('postgresql', 'tips', 'INSERT', 'duplicate key'))],
    [
      'if some requests fail with a second call to it',
      i => (i % 2 === 0 ? cart(200, call('tips', 0)) : cart(500, call('tips', 0), call('tips', 0))),
    ],
  ])('%s', async (_, rootOf) => {
    expect((await needsOf(many(20, rootOf))).tips).toBe('hard')
  })

  it('if a hedged attempt was cancelled', async () => {
    const spans = many(20, () => cart(200, call('tips'), call('tips', 0)))
    for (const span of spans) if (span.kind === 'client' && span.error === undefined) span.end += 3
    expect((await needsOf(spans)).tips).toBe('hard')
  })

  it('for a route that has not absorbed a failure itself', async () => {
    const other = many(10, () => server('web', '/pay', 200, call('tips')))
    const draft = await draftOf([...many(20, () => cart(200, call('tips', 503))), ...other])
    expect([needsIn(draft).tips, needsIn(draft, 'get-pay').tips]).toEqual(['soft', 'hard'])
  })
})

describe('a share', () => {
  it('is not lowered by a part that was down all the time', async () => {
    const spans = many(20, i => (i < 6 ? cart(500, call('fraud', 0)) : cart(200)))
    expect((await needsOf(spans)).fraud).toBe('30%')
  })

  it('after a read of a cache is that of an empty cache, and the draft asks', async () => {
    const draft = await draftOf(
      many(20, i => cart(200, query('redis', 'cache', 'GET'), ...(i < 5 ? [call('store')] : []))),
    )
    expect(needsIn(draft).store).toBe('hard')
    expect(draft.comments).toMatch(/outlive an outage of store\?.*- \{ store: 25% \}/)
  })
})

describe('a route', () => {
  it('has its broker, but neither consumers nor what starts after its answer', async () => {
    const topic = { 'messaging.system': 'kafka', 'server.address': 'bus' }
    const consumer = { service: 'mailer', kind: 'consumer', attributes: topic, below: [query('mysql', 'mails')] }
    const sent = { kind: 'producer', attributes: topic, below: [consumer] }
    const draft = await draftOf(request(cart(200, sent, { ...call('audit'), late: true })))
    expect(needsIn(draft)).toEqual({ web: 'hard', bus: 'hard' })
    expect(Object.keys(draft.said.services)).toEqual(expect.arrayContaining(['mailer', 'mails', 'audit']))
  })

  it('is neither a probe, a load generator nor a span whose caller was lost', async () => {
    const whole = request({ service: 'load', ...call('web'), below: [cart(200, call('stock'))] })
    const lost = request(cart(200, call('stock'))).filter(({ service }) => service === 'stock')
    const { said, err } = await draftOf([...whole, ...lost, ...request(server('web', '/healthz'))])
    expect(Object.keys(said.services)).toEqual(['get-cart', 'web', 'stock'])
    expect(err).toMatch(/callers of 1 request[\s\S]*`load`/)
  })

  it('may begin with a parent that was never exported', async () => {
    const spans = request({ service: 'cdn', ...call('web'), below: [cart(200, call('stock'))] }).slice(1)
    expect(await needsOf(spans)).toEqual({ web: 'hard', stock: 'hard' })
  })

  it('rents hosts in the internet, whatever services have like names', async () => {
    const outside = { ...call('api.example.com'), below: [] }
    const { said } = await draftOf(request(cart(200, call('api'), outside, query('sqlite', ''))))
    expect(Object.keys(said.services)).toEqual(['get-cart', 'web', 'api', 'api-1'])
    expect(said.services['api-1']).toEqual({ availability: '99.95%' })
  })

  it('has no value of a request in its name', async () => {
    const roots = [
      { 'url.full': 'https://bob:hunter@shop.test/api/users/hunter?key=hunter' },
      { 'http.target': '/hunter22/x#hunter' },
      { 'http.route': '/reset/hunter2@example.com' },
    ].map(attributes => ({ service: 'web', kind: 'server', name: 'GET', attributes }))
    const named = { service: 'web', kind: 'server', name: 'GET /orders/hunter' }
    const { text, err } = await draftOf([...roots, named].flatMap(root => request(root)))
    expect(text + err).not.toContain('hunter')
    expect(err).toContain('get-api-users')
  })
})

describe('the draft', () => {
  it('counts neither restarts nor the overlap of a rolling update as replicas', async () => {
    const spans = many(200, i => ({ ...cart(200), instance: i % 2 === 0 ? 'a' : i < 100 || i === 105 ? 'old' : 'new' }))
    expect((await draftOf(spans)).said.nodes.web.count).toBe(2)
  })

  it('has lines for its first question that load, and that do what they say', async () => {
    const { text } = await draftOf(SHOP)
    const shown = /^# {6}web:\n(?:# {6}.*\n)+/m.exec(text)[0].replaceAll('#    ', '')
    const { scenario } = loadScenario(text.replace('  web: { on: web }\n', shown), 'x.yaml')
    const web = scenario.services.find(({ id }) => id === 'web')
    expect(web.dependsOn.map(({ share }) => share)).toEqual([0.34, 0.34, 0.34])
  })

  costly('of 50 services and 30 routes has fewer than 300 lines', async () => {
    const calls = i => Array.from({ length: 50 }, (_, s) => call(`service-${s}`)).filter((_, s) => (s * 7 + i) % 5 < 3)
    const word = i => `${'abcdef'[i % 6]}/${'abcde'[Math.floor(i / 6)]}`
    const { text, err } = await draftOf(many(60, i => server('web', `/${word(i % 30)}`, 200, ...calls(i + (i >= 30)))))
    expect(text.split('\n').length).toBeLessThan(300)
    expect(Math.max(...text.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
    expect(err).toMatch(/\d+ rarer routes/)
  })

  it('takes replicas and products from manifests, and drops their guesses', async () => {
    const compose = `services:
  web: { image: web, ports: ['80:80'], deploy: { replicas: 4 }, environment: [A=http://tips, B=http://mail] }
  tips-service: { image: tips, container_name: tips }
  mail: { image: letters }
  db: { image: 'postgres:16' }`
    const draft = await draftOf(SHOP, { 'compose.yaml': compose })
    expect(needsIn(draft)).toMatchObject({ web: 'hard', 'tips-service': 'soft', db: 'hard', stock: 'hard' })
    expect(draft.said.nodes.web.count).toBe(4)
    expect(draft.said.services.web['depends-on']).toBeUndefined()
    expect(draft.comments).toContain('`web` names `mail`, but no trace shows a call')
  })
})

describe('a file is refused', () => {
  const whole = lines(SHOP.slice(0, 9))
  it.each([
    ['{"data":[{"parent":"a","child":"b","callCount":3}]}', 'a graph of services'],
    ['# HELP requests_total All.\n# TYPE requests_total counter\n', 'these are metrics'],
    ['{"traces":[{"traceID":"1","rootServiceName":"a"}]}', 'search result of Tempo'],
    ['{"resourceLogs":[]}\n', 'logs or metrics, but no traces'],
    ['[{"traceId":"1","id":"2","binaryAnnotations":[]}]', 'Zipkin v1'],
    ['{"data":[],"total":0}', 'has no spans'],
    ['\n\u0012\n\fservice.name\u0012', 'Protobuf'],
    [whole.slice(0, -40), 'traces.json:9:1'],
    [whole.replace(/.{50}\n/, '\n'), 'cut off'],
    [whole.replace('"resource":', '"resource"'), 'not valid'],
    [lines(request(server('web', '/healthz'))), 'the files have 1 span of 1 request taken for probes'],
    [lines(request(call('web', 0)).map(span => ({ ...span, service: 'load' }))), 'no trace has a request'],
  ])('with its reason, in case %#', async (text, reason) => {
    const { code, err } = await tried({ 'traces.json': text })
    expect([code, err.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(reason)])
  })

  it('if its archive is cut off', async () => {
    const { code, err } = await onBytes(gzipSync(lines(SHOP)).subarray(0, 3000))
    expect([code, err]).toEqual([2, expect.stringContaining('is cut off')])
  })
})

describe('an import of manifests', () => {
  it.each([
    ['a1.store', 'a2.store', 'a3.store', 'discovery.seed_hosts'],
    ['red', 'green', 'blue', 'CLUSTER_PEERS'],
  ])('gives %s, %s and %s a quorum, because of %s', async (...given) => {
    const names = given.slice(0, 3)
    const peers = names.map(name => `${name}:9300`).join()
    const members = names.map(name => `  ${name}: { image: own, environment: ['${given[3]}=${peers}'] }`)
    const { said } = await imported({ 'compose.yaml': `services:\n${members.join('\n')}` })
    expect(Object.values(said.services)).toMatchObject([{ on: names, needs: 'majority' }])
  })
})
