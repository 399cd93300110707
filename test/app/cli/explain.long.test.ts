import { existsSync } from 'node:fs'
import { expect, it } from 'vitest'
import { leftOut, topics } from '../../../src/base/diagnostics/index.js'
import { fake, nines } from './fake-environment.js'

async function answer(words, files = {}) {
  const on = fake({ files })
  return { code: await nines(`explain ${words}`, on), text: on.out() }
}

it.each([
  ['hot standby', 'hot-warm-or-cold'],
  ['Hot Standbys', 'hot-warm-or-cold'],
  ['quorums', 'two-zones-or-three'],
])('explain leads from "%s" to a page and the example %s', async (words, example) => {
  expect((await answer(words)).text).toContain(
    `/nines/docs/model/failover.md\n    example: nines init --from ${example}\n`,
  )
})

it('every name of a topic leads to it, and its example is shipped', async () => {
  for (const { names, page, example } of topics) {
    if (example !== '') expect(existsSync(`scenarios/${example}.yaml`), example).toBe(true)
    expect((await answer(names.at(-1))).text, names.at(-1)).toContain(page.split('#')[0])
  }
})

it('every name of what is left out begins with "not modelled"', async () => {
  for (const name of leftOut.flatMap(({ names }) => names))
    expect((await answer(name)).text, name).toMatch(/^not modelled: /)
})

it.each([
  ['two data centers', /^data centers/],
  ['keepAliveTimeout', /^not modelled: races/],
  ['keep-alive', /^gRPC/],
  ['Galera cluster', /^related: not modelled: Galera/],
  ['services.shop', /^keys of services.shop\n {4}on, of, needs/],
  ['metrics', /^metrics\n {4}availability, nines/],
])('explain %s', async (words, expected) => {
  expect((await answer(words)).text).toMatch(expected)
})

it('one shared word finds no section of the manual', async () => {
  const files = { '/nines/docs/model/a.md': '# Streams\n\nRedis has a primary. Events come in streams.\n' }
  for (const folder of ['systems', 'guides', 'protocols', 'start', 'method']) files[`/nines/docs/${folder}/a.md`] = ''
  expect((await answer('redis streams', files)).code).toBe(0)
  expect((await answer('redis streams groups', files)).code).toBe(2)
})

it('a key names the shortest example that has it', async () => {
  const files = {
    '/nines/scenarios/long.yaml': 'name: a long name\nnodes: { a: { boot: 1s } }',
    '/nines/scenarios/short.yaml': 'nodes: { a: { boot: 1s } }',
    '/nines/scenarios/other.yaml': 'boot: 1s',
  }
  expect((await answer('boot', files)).text).toContain('example: nines init --from short\n')
})
