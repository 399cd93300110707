import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { imported } from '../scenario/import/importing.js'
import { needsIn } from '../scenario/import/traced.js'

const RECORDINGS = new URL('../real/recordings/outage/', import.meta.url)
const PARTS = ['postgresql', 'tips', 'accounts', 'site']

/** For each part that was stopped, the share of each route's requests that failed for their client. */
const failed = JSON.parse(readFileSync(new URL('failed.json', RECORDINGS), 'utf8'))

const tracesOf = (...stopped) =>
  ['nothing', ...stopped].map(name => gunzipSync(readFileSync(new URL(`${name}.jsonl.gz`, RECORDINGS)))).join('')

/** Each pair of a stopped part and a route, with the share of requests that failed and the share that the draft fails. */
function cellsOf(draft) {
  return PARTS.flatMap(part =>
    Object.entries(failed[part]).map(([route, measured]) => {
      const need = needsIn(draft, `get-${route.slice(1)}`)[part] ?? 'soft'
      return { part, route, measured, drafted: { hard: 1, soft: 0 }[need] ?? Number.parseFloat(need) / 100 }
    }),
  )
}

it('the draft from the traces of real outages fails the routes that failed', async () => {
  const cells = cellsOf(await imported({ 'traces.jsonl': tracesOf('postgresql', 'tips', 'accounts') }))
  expect(cells).toHaveLength(16)
  expect(cells.filter(({ measured, drafted }) => drafted !== measured)).toEqual([])
})

it.each([
  [[], 4],
  [['postgresql'], 3],
  [['tips'], 1],
  [['accounts'], 4],
])('with the outages of only %j, the draft is never too good, and too bad for %i pairs', async (stopped, tooBad) => {
  const cells = cellsOf(await imported({ 'traces.jsonl': tracesOf(...stopped) }))
  expect(cells.filter(({ measured, drafted }) => drafted < measured)).toEqual([])
  expect(cells.filter(({ measured, drafted }) => drafted > measured)).toHaveLength(tooBad)
})

it('the four workers of the cluster are one replica', async () => {
  const traces = tracesOf()
  const ids = traces.match(/"site"}}.*?"service.instance.id","value":{"stringValue":"[^"]+/g)
  expect(new Set(ids).size).toBe(4)
  expect((await imported({ 'traces.jsonl': traces })).said.nodes.site.count).toBeUndefined()
})

it('the duplicate keys that PostgreSQL reports are neither an outage nor left unsaid', async () => {
  const { text } = await imported({ 'traces.jsonl': tracesOf() })
  expect(text).toMatch(/get-subscribe:.*\n.*\n.*\n +- postgresql +# FILL IN: errors in 14 of 30 calls prove nothing/)
})

it('the database of GraphQL stays needed if resolvers have no spans', async () => {
  const spansOf = batch => batch.resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap(({ spans }) => spans))
  const batches = tracesOf('postgresql')
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
  const resolvers = batches.flatMap(spansOf).filter(({ name }) => name.startsWith('graphql.resolve'))
  expect(resolvers).toHaveLength(60)
  // What remains of each is a plain span, so that its children keep their parent.
  for (const span of resolvers) Object.assign(span, { name: 'work', attributes: [], events: [], status: {} })
  const draft = await imported({ 'traces.jsonl': batches.map(batch => JSON.stringify(batch)).join('\n') })
  expect(needsIn(draft, 'get-graphql').postgresql).toBe('hard')
})
