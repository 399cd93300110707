import { describe, expect, it } from 'vitest'
import { rareAmongMany } from '../../../src/scenario/import/traces/rare-values.js'
import { call, many, query, request, server } from '../../support/traces.js'
import { deployment, imported } from './importing.js'
import { cart, draftOf, having, needsIn, needsOf } from './traced.js'

const untraced = host => ({ ...call(host), below: [] })
const inShop = span => ({ ...span, resource: { 'k8s.namespace.name': 'shop' } })
/** A different word for each number below 676. */
const word = i => `zq${String.fromCharCode(97 + (i % 26), 97 + Math.floor(i / 26))}`

describe('replicas', () => {
  it.each([
    ['pods', i => ({ 'k8s.pod.name': `web-${i % 2}`, 'process.pid': i % 4 }), 2, ''],
    ['containers', i => ({ 'container.id': `c${i % 2}`, 'host.name': 'a' }), 2, ''],
    ['the hosts of processes', i => ({ 'host.name': `h${i % 2}`, 'process.pid': i % 4 }), 2, ''],
    ['ids on hosts of their own', i => ({ 'host.name': `h${i % 4}` }), 4, ''],
    ['ids alone, with a mark', () => ({}), 4, 'FILL IN: these may be workers of one replica'],
    ['ids on one host, with a mark', () => ({ 'host.name': 'a' }), 4, 'FILL IN: these may be workers of one replica'],
  ])('are %s', async (_, resourceOf, count, remark) => {
    const { said, text } = await draftOf(
      many(16, i => ({ ...cart(200), instance: String(i % 4), resource: resourceOf(i) })),
    )
    expect(said.nodes.web.count).toBe(count)
    // A long remark stands above its line, and the mark stays on it.
    const [, above, beside] = /^(?: {2}# (.*)\n)? {2}web:[^#\n]*(?:# (.*))?/m.exec(text)
    expect([beside, above].filter(Boolean).join(': ')).toBe(remark)
  })

  it('are those of production, whose traces keep a callee with another label', async () => {
    const at = (environment, pod) => ({ 'deployment.environment': environment, 'k8s.pod.name': pod })
    const bank = { ...call('bank'), below: [{ ...server('bank', '/'), resource: at('shared', 'bank') }] }
    const rootOf = i =>
      i % 3
        ? { ...cart(200, untraced('mock')), resource: at('staging', `s${i % 6}`) }
        : { ...cart(200, bank), resource: at('prod', `p${i % 2}`) }
    const draft = await draftOf(many(24, rootOf))
    expect([needsIn(draft), draft.said.nodes.web.count]).toEqual([{ web: 'hard', bank: 'hard' }, 2])
    expect(draft.comments).toContain('32 spans of `staging`, because the draft has only the environment `production`')
  })
})

describe('one part', () => {
  it('has all names of a Service, but not those of another namespace or of the internet', async () => {
    const hosts = ['orders', 'orders.shop', 'orders.shop.svc', 'orders.shop.svc.cluster.local.']
    const others = [query('mysql', 'orders.archive.svc'), untraced('orders.data'), untraced('api.cards.shop')]
    const draft = await draftOf(many(8, i => inShop(cart(200, query('mysql', hosts[i % 4]), ...others))))
    expect(needsIn(draft)).toEqual({
      web: 'hard',
      orders: 'hard',
      orders_2: 'hard',
      'orders.data': 'hard',
      'api.cards.shop': 'hard',
    })
    expect(Object.keys(draft.said.nodes)).toEqual(['web', 'orders', 'orders_2'])
  })

  it('is the workload of its own namespace', async () => {
    const manifest = deployment('replicas: 3').replace('name: web', 'name: orders, namespace: shop')
    const spans = request(inShop(cart(200, untraced('orders.archive.svc'), untraced('orders.shop'))))
    expect(needsIn(await draftOf(spans, { 'k8s.yaml': manifest }))).toEqual({
      web: 'hard',
      orders: 'hard',
      orders_2: 'hard',
    })
  })

  it.each([
    ['mongodb', i => `docs-${i}.docs-headless.shop.svc.cluster.local`, 'majority'],
    ['mongodb', i => `docs${i}.example.internal`, 'majority'],
    ['redis', i => `docs-${i}.docs`, 'all'],
  ])('has the members of %s as its nodes, in case %#', async (system, hostOf, needs) => {
    const draft = await draftOf(many(6, i => inShop(cart(200, query(system, hostOf(i % 3))))))
    expect(needsIn(draft)).toEqual({ web: 'hard', docs: 'hard' })
    expect([draft.said.nodes.docs.count, draft.said.services.docs.needs]).toEqual([3, needs])
  })

  it('is an application with its sidecar, and has its pods as replicas', async () => {
    const rootOf = i => {
      const application = { ...cart(200), instance: String(i % 4), resource: { 'host.name': `front-${i % 2}` } }
      const attributes = { component: 'proxy', node_id: `sidecar~10.0.0.1~front-${i % 2}.shop~shop.svc.cluster.local` }
      return { service: 'front.shop', kind: 'server', attributes, below: [application] }
    }
    const draft = await draftOf(many(12, rootOf))
    expect([needsIn(draft), draft.said.nodes.web.count]).toEqual([{ web: 'hard' }, 2])
  })

  it('is an address with the interface that it serves', async () => {
    const rpc = (name, kind, address = '') => ({
      kind,
      attributes: { 'rpc.service': name, 'rpc.method': 'Do', 'server.address': address },
    })
    const cashier = { ...rpc('shop.Payments', 'server'), service: 'cashier', below: [query('mysql', 'ledger')] }
    const rootOf = i =>
      cart(
        200,
        { ...rpc('shop.Payments', 'client', '10.0.0.1'), below: [cashier] },
        rpc('shop.Maps', 'client', `10.0.1.${i}`),
      )
    const spans = many(2, rootOf).map(span => (span.kind === 'server' ? { ...span, parent: undefined } : span))
    const draft = await draftOf(spans)
    expect(needsIn(draft)).toEqual({ web: 'hard', cashier: 'hard', ledger: 'hard', maps: 'hard' })
    expect(draft.said.expect).toHaveLength(1)
  })
})

describe('many rare values', () => {
  it.each([
    ['hosts in the internet', 40, i => untraced(`hooks.${word(i)}.example`)],
    ['databases of tenants', 210, i => query('mysql', `${word(i)}.db.internal`)],
  ])('among %s are one provider', async (_, count, callOf) => {
    const draft = await draftOf(many(count, i => cart(200, untraced('pay.example.com'), callOf(i))))
    expect(needsIn(draft)).toEqual({ web: 'hard', 'pay-1': 'hard', 'web-other-hosts': 'hard' })
    expect(draft.text + draft.err).not.toContain('zq')
    expect(draft.err).toContain(`${count} rarely called hosts`)
  })

  it.each([
    ['paths', i => ({ attributes: { 'url.path': `/${word(i)}` } })],
    ['templates', i => ({ attributes: { 'http.route': `/users/${word(i)}/orders` } })],
    ['names', i => ({ name: `login ${word(i)}` })],
    ['mail addresses', i => ({ name: `welcome zq.${word(i)}@example.com` })],
  ])('in %s are one route', async (_, spanOf) => {
    const { text, err, said } = await draftOf(
      many(20, i => (i < 12 ? { service: 'web', kind: 'server', ...spanOf(i) } : cart(200))),
    )
    expect(text + err).not.toContain('zq')
    expect(said.expect).toEqual([expect.any(String), 'availability(get-cart) >= 99.9%'])
    expect(err).toContain('12 paths or names are merged')
  })

  it.each([
    [12, 3, 0],
    [15, 3, 15],
    [60, 20, 60],
  ])('are %i values that occur %i times each: %i', (values, times, folded) => {
    const counts = new Map(Array.from({ length: values }, (_, i) => [word(i), times]))
    expect(rareAmongMany(counts.set('about', 20 * times), 1000).size).toBe(folded)
  })

  it('are not found in a single trace', async () => {
    const hosts = Array.from({ length: 12 }, (_, i) => `${word(i)}.example`)
    expect(Object.keys(await needsOf(request(cart(200, ...hosts.map(untraced)))))).toEqual([
      'web',
      ...hosts.map((_, i) => `external-${i + 1}`),
    ])
  })
})

describe('nothing vanishes:', () => {
  const whole = () => request(cart(200, { kind: 'internal', below: [call('stock', 200, query('mysql', 'db'))] }))

  it.each([1, 2, 3])('what is below the lost span %i stays needed', async lost => {
    expect(await needsOf(whole().toSpliced(lost, 1))).toEqual({ web: 'hard', stock: 'hard', db: 'hard' })
  })

  it('a server whose client is lost does not replace another host with the same path', async () => {
    const other = having(untraced('pay.example.com'), { 'url.full': 'https://pay.example.com/' })
    const spans = request(cart(200, other, call('stock'))).toSpliced(2, 1)
    expect(await needsOf(spans)).toEqual({ web: 'hard', 'pay-1': 'hard', stock: 'hard' })
  })

  it('routes that only resemble probes or ids stay', async () => {
    const routes = ['/api/live/:id', '/teams/:id/metrics', '/oauth2/token', '/s3/token', '/shop/healthz']
    const { said, comments } = await draftOf(many(30, i => server('web', routes[i % 5])))
    expect(Object.keys(said.services)).toEqual([
      'get-api-live-id',
      'get-teams-id-metrics',
      'get-oauth2-token',
      'get-s3-token',
      'web',
    ])
    expect(comments).toContain('6 spans of 6 requests taken for probes')
  })

  it('the summary counts each span once', async () => {
    const repeated = whole()
    const [circle] = request(cart(200))
    const spans = [
      ...[...repeated, ...repeated, ...whole().slice(3), ...whole().slice(4)],
      ...[
        { ...circle, parent: 'b' },
        { ...circle, id: 'b', parent: circle.id },
      ],
      ...request({ service: 'load', ...call('web'), below: [cart(200, { ...server('web', '/ping'), late: true })] }),
      ...request(having(cart(200), { 'http.request.method': 'OPTIONS' })),
      ...request({ service: 'web', kind: 'consumer', below: [query('mysql', 'db')] }),
      ...many(2, i => ({ ...cart(200), resource: { 'deployment.environment.name': ['production', 'test'][i] } })),
      ...many(12, i => server(word(i), '/')),
    ]
    const { err } = await draftOf(spans)
    const [, used, read] = /in (\d+) of (\d+) spans/.exec(err).map(Number)
    const leftOut = [...err.matchAll(/^- (?:traces\.json: )?(\d+) spans? /gm)].map(([, count]) => Number(count))
    expect(leftOut).toHaveLength(9)
    expect([read, leftOut.reduce((sum, count) => sum + count, used)]).toEqual([spans.length, spans.length])
  })
})

describe('a managed service in manifests', () => {
  const HOST = 'shop.cluster-c1.eu-west-1.rds.amazonaws.com'
  const compose = `services:
  web: { image: a, environment: [DB_HOST=${HOST}, HELP_URL=https://help.example.com] }
  jobs:
    image: b
    environment:
      - READ_URL=postgres://jobs:hunter@${HOST.replace('cluster', 'cluster-ro')}/shop
      - REDIS_PASSWORD_URL=rediss://hunter.redis.cache.windows.net`

  it('is one marked provider, and has no part of a secret', async () => {
    const { said, text, err } = await imported({ 'compose.yaml': compose })
    expect(said.services.web['depends-on']).toEqual({ rds: 'hard' })
    expect(said.services.jobs['depends-on']).toEqual({ rds: 'hard', 'azure-redis': 'hard' })
    expect(text).toMatch(/docs\/model\/providers\.md.*\n +[\w-]+-availability: \{ placeholder: 99.95% \} # FILL IN/)
    expect(text + err).not.toContain('hunter')
  })

  it('is found behind an ExternalName', async () => {
    const service = `---\nkind: Service\nmetadata: { name: db }\nspec: { type: ExternalName, externalName: ${HOST} }`
    const { said } = await imported({ 'k8s.yaml': deployment('', '', 'env: [{ name: DB_HOST, value: db }]') + service })
    expect(said.services.web['depends-on']).toEqual({ rds: 'hard' })
  })

  it('is the part that traces reach at its host', async () => {
    const draft = await draftOf(request(cart(200, query('postgresql', HOST))), { 'compose.yaml': compose })
    expect(needsIn(draft)).toEqual({ web: 'hard', rds: 'hard' })
  })
})
