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
  expect(said.services).toEqual({ web: expect.objectContaining({ on }), haproxy: { on: 'haproxy' } })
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

it('turns on the profiles of `.env`, and reads `env_file`', async () => {
  const a = 'services:\n  web: { env_file: web.env }\n  db: { profiles: [x, full] }\n  debug: { profiles: [debug] }'
  const { said } = await imported({ a }, { '.env': 'COMPOSE_PROFILES=other,full', 'web.env': 'DB_HOST=db' })
  expect(said.services).toEqual({ web: { on: 'web', 'depends-on': { db: 'hard' } }, db: { on: 'db' } })
})

it('marks a dependency that only orders starts, and asks for each figure once', async () => {
  const { text } = await imported({ a: 'services:\n  web: { depends_on: [db, smtp] }\n  db: {}\n  smtp: {}' })
  expect(text).toMatch(/ db: hard +# FILL IN.*\n +smtp: soft +# FILL IN/)
  // The host, exits and hangs.
  expect(text.match(/mtbf: .*FILL IN/g)).toHaveLength(3)
})

it('suggests a target on the service that users call', async () => {
  const { text, said } = await imported({
    a: `services:
  db: { image: postgres, ports: ["5432:5432"] }
  worker: { depends_on: [db] }
  locust: { depends_on: [web], ports: ["8089:8089"] }
  web: { depends_on: [db], ports: ["80:80"] }`,
  })
  expect(text.match(/availability\(.*\)/g)).toEqual(['availability(web)'])
  expect(Object.keys(said.services)[0]).toBe('web')
  expect(said.services.locust).toEqual({ on: 'locust' })
})

it('knows a stack by replicas behind one port, and restarts its containers', async () => {
  const { said } = await imported({ a: 'services: { web: { ports: ["80:80"], deploy: { replicas: 2 } } }' })
  expect(said.nodes.web).toMatchObject({ in: ['host-1', 'host-2'], mttr: { constant: '5s' } })
})

it('follows the placement of a stack', async () => {
  const pinned = '{ deploy: { placement: { constraints: [node.hostname == a] } } }'
  const spread = '{ deploy: { replicas: 4, placement: { max_replicas_per_node: 1 } } }'
  const { said } = await imported({ a: `services: { a: ${pinned}, b: ${pinned}, web: ${spread} }` })
  expect([said.nodes.a.in, said.nodes.b.in, said.nodes.web.in.length]).toEqual(['host-1', 'host-1', 4])
})
