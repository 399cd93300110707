import { expect, it } from 'vitest'
import { call, many, query } from '../../support/traces.js'
import { cart, draftOf, having } from './traced.js'

const USERS = ['alice', 'bob', 'carol']

const served = (name: string, attributes = {}, kind = 'server') => ({ service: 'web', kind, name, attributes })
const calling = (host: string) => cart(200, { ...call(host), below: [] })
const draftWith = rootOf => draftOf(many(90, i => rootOf(USERS[i % 3], i % 3)))

it.each([
  ['a path', user => served('GET', { 'url.path': `/${user}/inbox` })],
  ['a URL', user => served('GET', { 'url.full': `https://${user}.example.com/api/v1/${user}` })],
  ['a path in place of a template', user => served('GET', { 'http.route': `/users/${user}/orders` })],
  ['the name of a span', user => served(`login ${user}`)],
  ['a path in the name of a span', user => served(`GET /${user}`)],
  ['a name that looks like an RPC', user => served(`example.com/${user}`)],
  ['the name of a stream', (user, i) => (i === 0 ? served(`${user}Stream`) : cart(200))],
  ['the queue of a consumer', user => served(`${user}-inbox process`, { 'messaging.system': 'rabbitmq' }, 'consumer')],
  [
    'the queue of a producer',
    user =>
      cart(200, {
        kind: 'producer',
        name: `send ${user}`,
        attributes: { 'messaging.system': 'kafka', 'messaging.destination.name': user },
      }),
  ],
  ['a statement', user => cart(200, having(query('mysql', 'db', `SELECT ${user}`), { 'db.query.summary': user }))],
  ['a host in the internet', user => calling(`hooks.${user}.example`)],
  ['a database in the internet', user => cart(200, query('mysql', `${user}.example.com`))],
  ['an address in the internet', (_, i) => calling(`203.0.113.${i + 1}`)],
])('three busy users are not named by %s', async (_, rootOf) => {
  const { text, err } = await draftWith(rootOf)
  expect(text + err).not.toMatch(/alice|bob|carol|203\.0/)
})

it('numbers the routes that have other than common words, and keeps them apart', async () => {
  const { said } = await draftWith((user, i) => served('GET', { 'url.path': i === 0 ? '/api/orders/7' : `/${user}` }))
  expect(Object.keys(said.services)).toEqual(['get-api-orders', 'route-1', 'route-2', 'web'])
})

it('keeps the names that the code declares', async () => {
  const roots = [
    served('GET', { 'http.route': '/ledger/:id' }),
    served('shop.Ledger/Settle'),
    served('x', { 'rpc.method': 'Audit' }),
  ]
  const { said } = await draftWith((_, i) => roots[i])
  expect(Object.keys(said.services)).toEqual(['get-ledger-id', 'settle', 'audit', 'web'])
})
