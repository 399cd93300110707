import { expect, it } from 'vitest'
import { imported } from './importing.js'

it('applies anchors, variables, includes, extends and overrides', async () => {
  const { said } = await imported(
    {
      a: `include: [more]
x-base: &base { restart: always, healthcheck: { interval: 1m30s, timeout: 0.5s, retries: 2 } }
services:
  web: { <<: [*base], scale: "\${WEB:-\${OTHER:-2}}", depends_on: [db] }
  copy: { extends: web, healthcheck: { retries: 1 }, scale: $N }`,
      b: 'services:\n  web: { depends_on: { copy: { required: false } } }\n  copy: { restart: !reset null }',
    },
    { more: 'db: { image: postgres }', '.env': 'N="4" # four' },
  )
  expect(said.nodes.web).toMatchObject({ count: 2, in: 'host', mttr: { constant: '100ms' } })
  expect(said.nodes.copy).toMatchObject({ count: 4, mttr: '30m' })
  // Two time-outs, the interval between them, and up to one interval before them.
  expect(said.nodes.web.failures.hang.repair.detect).toBe('91s..181s')
  expect(said.nodes.copy.failures.hang.repair.detect).toBe('500ms..90500ms')
  expect(said.services.web['depends-on']).toEqual({ db: 'hard', copy: 'soft' })
})

it('leaves out what does not keep running', async () => {
  const { said } = await imported({
    a: `services:
  web: { depends_on: { migrate: { condition: service_completed_successfully } } }
  migrate: { image: m }
  debug: { profiles: [debug] }
  idle: { deploy: { replicas: 0 } }`,
  })
  expect(said.services).toEqual({ web: { on: 'web' } })
})

it('prefers a declared dependency to an address where they form a circle', async () => {
  const { said, err } = await imported({ a: 'services:\n  a: { environment: [B_URL=http://b] }\n  b: { links: [a] }' })
  expect(said.services).toEqual({ a: { on: 'a' }, b: { on: 'b', 'depends-on': { a: 'hard' } } })
  expect(err).toContain('would close a circle')
})

it('joins numbered containers, and the proxy in front of them', async () => {
  const { said } = await imported({
    a: `services:
  s1: { image: minio/minio }
  s2: { image: minio/minio, container_name: second }
  lb: { image: nginx, depends_on: [s1, s2] }`,
    b: 'upstream store { server s1:9000; server second:9000; }',
  })
  expect(Object.keys(said.nodes)).toEqual(['s1', 's2', 'lb'])
  expect(said.services.store).toMatchObject({ on: ['s1', 's2'], needs: 'majority' })
  expect(said.services.lb['depends-on']).toEqual({ store: 'hard' })
})

it.each([
  ['server-template w 10 web:80', 'web'],
  ['server a shop-web-2\n server b shop_web_1', ['web-2', 'web-1']],
  ['server a 10.0.0.1\n server b 10.0.0.2', ['web-1', 'web-2']],
])('joins replicas with %j', async (servers, on) => {
  const { said } = await imported({ a: 'services: { web: { scale: 2 } }', b: `backend web\n ${servers}` })
  expect(said.services).toEqual({ web: expect.objectContaining({ on }) })
})

it('spreads a stack over hosts, and updates it', async () => {
  const { said } = await imported({
    a: 'services: { web: { deploy: { replicas: 4, update_config: { parallelism: 2, delay: 10s } } } }',
  })
  expect(said.nodes.web.in).toEqual(['host-1', 'host-2', 'host-3'])
  expect(said.operations['update-web'].restart).toMatchObject({ 'at-once': 2, pause: '10s' })
})

it('reports a key that it does not know, at any level of a service', async () => {
  const { comments } = await imported({
    a: `services:
  web:
    odd1: 1
    healthcheck: { test: ok, odd2: 1 }
    deploy: { odd3: 1, restart_policy: { odd4: 1 }, update_config: { odd5: 1 } }`,
  })
  expect([1, 2, 3, 4, 5].filter(n => !comments.includes(`\`odd${n}\``))).toEqual([])
})
