import { describe, expect, it } from 'vitest'
import { call, many, query, server } from '../../support/traces.js'
import { cart, draftOf, having, needsIn, needsOf, remarkOn } from './traced.js'

/** A call of one operation of a traced service. */
const ask = (service, route, status = 200) => ({ ...call(service, status), below: [server(service, route, status)] })

/** A call of a host that sends no spans. */
const fetched = (path, status, error = undefined) => ({
  ...having(call('accounts', status), { 'url.full': `http://accounts${path}` }),
  ...{ error, below: [] },
})

describe('the failures of one operation leave a part needed', () => {
  it.each([
    ['in the same request', () => cart(200, ask('accounts', '/session'), ask('accounts', '/badge', 500))],
    ['in other requests', i => cart(200, i % 2 ? ask('accounts', '/session') : ask('accounts', '/badge', 500))],
    ['if only URLs name them', i => cart(200, fetched(`/users/${i}/session`, 200), fetched(`/users/${i}/badge`, 503))],
    ['after timeouts', i => cart(200, i % 2 ? fetched('/session', 200) : fetched('/badge', 0, 'read timeout'))],
    ['if nothing names them', () => cart(200, { ...call('accounts'), below: [] }, call('accounts', 0))],
    ['of a store', () => cart(200, query('mysql', 'accounts'), query('mysql', 'accounts', 'SELECT', 'read timeout'))],
  ])('%s', async (_, rootOf) => {
    const draft = await draftOf(many(12, rootOf))
    expect(needsIn(draft).accounts).toBe('hard')
    expect(remarkOn(draft, 'accounts')).toContain('FILL IN')
  })
})

describe('a part is soft', () => {
  it.each([
    [
      'if each operation has failed',
      i => cart(200, ask('tips', '/a', i % 2 ? 503 : 200), ask('tips', '/b', i % 2 ? 200 : 503)),
    ],
    ['if it was dead', i => (i % 2 ? cart(200, call('tips', 0)) : cart(200, ask('tips', '/a'), ask('tips', '/b')))],
    [
      'if a store refuses connections',
      i => cart(200, query('redis', 'tips', i % 2 ? 'GET' : 'SET', i % 2 ? 'Connection refused' : undefined)),
    ],
    [
      'if an inner span has the caught error',
      () => cart(200, { kind: 'internal', error: 'no tips', below: [call('tips', 503)] }),
    ],
  ])('%s', async (_, rootOf) => {
    expect((await needsOf(many(12, rootOf))).tips).toBe('soft')
  })
})

describe('a request that is not known to have succeeded absorbs nothing', () => {
  const failing = call('stock', 0)
  const operation = { kind: 'internal', attributes: { 'graphql.operation.type': 'query' }, below: [failing] }
  const withStatus = (attributes, below = [failing]) => ({
    ...cart(200),
    attributes: { 'http.route': '/cart', ...attributes },
    below,
  })
  it.each([
    ['without a status', withStatus({ 'http.request.method': 'GET', status: '503' })],
    ['with a status that is not a number', withStatus({ 'http.request.method': 'GET', 'http.status_code': 'none' })],
    ['with an RPC inside a 200', having(cart(200, failing), { 'rpc.system': 'jsonrpc' })],
    ['with a failed GraphQL operation', cart(200, { ...operation, error: '' })],
    ['with a GraphQL operation whose errors are never reported', cart(200, operation)],
    ['with GraphQL behind a gateway', cart(200, { ...call('api'), below: [server('api', '/graphql', 200, failing)] })],
  ])('%s', async (_, root) => {
    const draft = await draftOf(many(6, () => root))
    expect(needsIn(draft).stock).toBe('hard')
    expect(remarkOn(draft, 'stock')).toBe('FILL IN: the effect of 6 of 6 failures is not known')
  })

  it('and outweighs a few that have', async () => {
    const spans = many(12, i => (i < 6 ? cart(200, failing) : withStatus({ 'http.request.method': 'GET' })))
    expect((await needsOf(spans)).stock).toBe('hard')
  })
})

describe('the comment on a dependency', () => {
  const broken = message => query('postgresql', 'db', 'SELECT', message)
  const answered = having(broken('connection reset by the pooler'), { 'db.response.status_code': '08P01' })
  it.each([
    [() => cart(500, broken('unexpected EOF')), 'needed: 6 of 6 failures were fatal'],
    [() => cart(500, broken('deadlock'), query('postgresql', 'db')), 'needed: 6 of 6 failures were fatal'],
    [() => cart(200, broken('violates "password_resets_pkey"')), 'FILL IN: errors in 6 of 6 calls prove nothing'],
    [() => cart(200, answered), 'FILL IN: errors in 6 of 6 calls prove nothing'],
    [
      () => cart(200, { ...query('postgresql', 'db'), below: [broken('')] }),
      'FILL IN: errors in 6 of 6 calls prove nothing',
    ],
    [() => cart(200, call('db', 503), call('db')), 'FILL IN: errors in 6 of 12 calls prove nothing'],
    [() => cart(200, { ...call('db', 0), error: undefined }), 'FILL IN: no status in 6 of 6 calls'],
    [i => cart(303, call('db', i < 5 ? 503 : 200)), 'FILL IN: the effect of 5 of 5 failures is not known'],
    [i => (i < 5 ? cart(303, call('db', 503)) : cart(200, call('db'))), 'needed: 5 of 5 failures were fatal'],
  ])('says what the spans show, in case %#', async (rootOf, remark) => {
    expect(remarkOn(await draftOf(many(6, rootOf)), 'db')).toBe(remark)
  })
})

describe('a failure beside another one', () => {
  const db = error => query('postgresql', 'db', 'SELECT', error)

  it('is excused by a part that also fails requests alone', async () => {
    const roots = [
      cart(200, call('tips', 503), db()),
      cart(500, call('tips'), db('EOF')),
      cart(500, call('tips', 503), db('EOF')),
    ]
    expect(await needsOf(many(15, i => roots[i % 3]))).toMatchObject({ tips: 'soft', db: 'hard' })
  })

  it('is not excused by an error that does no harm elsewhere', async () => {
    const spans = many(12, i => cart(i % 2 ? 200 : 500, call('tips', 503), db('duplicate key')))
    expect((await needsOf(spans)).tips).toBe('hard')
  })
})

it('a route without a success keeps the dependencies of the manifests', async () => {
  const compose = `services:
  web: { image: a, ports: ['80:80'], environment: [A=http://checkout] }
  checkout: { image: b, environment: [A=http://basket, B=http://payments] }
  basket: { image: c }
  payments: { image: d, environment: [DB_HOST=pay.c1.eu-west-1.rds.amazonaws.com] }`
  const orders = many(4, i =>
    server('web', '/order', 500, ...(i === 0 ? [] : [call('checkout', 500, call('basket', 0))])),
  )
  const draft = await draftOf([...orders, ...many(5, () => cart(200))], { 'compose.yaml': compose })
  expect(needsIn(draft, 'get-order')).toEqual({ web: 'hard', checkout: 'hard', basket: 'hard', payments: 'hard' })
  expect(draft.said.services.payments['depends-on']).toEqual({ rds: 'hard' })
  expect(needsIn(draft)).toEqual({ web: 'hard' })
  expect(draft.comments).toContain('no request is known to have succeeded for `get-order`')
})
