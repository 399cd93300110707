import { describe, expect, it } from 'vitest'
import { call, many, request, server } from '../../support/traces.js'
import { deployment, imported } from './importing.js'
import { cart, draftOf } from './traced.js'

const other = deployment().replaceAll('web', 'other')
const object = (kind: string, rest = '') => `---\nkind: ${kind}\nmetadata: { name: it }\n${rest}\n`
const service = (rest: string) => object('Service', `spec: { selector: { app: web }, ${rest} }`)
const claim = (mode: string) =>
  deployment('', 'volumes: [{ name: v, persistentVolumeClaim: { claimName: it } }]') +
  object('PersistentVolumeClaim', `spec: { accessModes: [${mode}] }`)
const affinity = (values: string) =>
  `affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [${values}] }] }] } } }`
const apart =
  'affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: {} }] } }'
const annotated = (entry: string) => deployment().replace('{ name: web }', `{ name: web, annotations: { ${entry} } }`)
const compose = (web: string, rest = '') => `services:\n  web: { image: a, ${web} }\n  other: { image: b }\n${rest}`
const haproxy = (web: string, rest = '') => `${rest}\nbackend other\n server b b:1\nbackend web\n server a a:1\n ${web}`
const nginx = (web: string) =>
  `server { location /a { proxy_pass http://web; ${web} } location /b { proxy_pass http://other; } }`
const postgres = (rest: string) =>
  `apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: { name: web }\nspec: { instances: 3, ${rest} }`

/** By service, its entries in one text. */
async function entriesOf(a: string, beside = {}) {
  const { said } = await imported({ 'compose.yaml': a }, beside)
  return Object.fromEntries(Object.entries<string[]>(said['not-modelled'] ?? {}).map(([id, all]) => [id, all.join()]))
}

it.each([
  ['`nodeSelector`', deployment('', 'nodeSelector: { pool: spot }') + other],
  ['`nodeSelector`', deployment('', `nodeSelector: { kubernetes.io/hostname: a }\n      ${apart}`)],
  [
    '`nodeSelector`',
    deployment('', 'nodeSelector: { topology.kubernetes.io/zone: a }').replace('Deployment', 'DaemonSet'),
  ],
  ['`nodeAffinity`', deployment('', affinity('a, b'))],
  ['`hostPort`', deployment('', '', 'ports: [{ hostPort: 80 }]')],
  ['`hostNetwork`', deployment('', 'hostNetwork: true')],
  ['`newKey` is not understood', deployment('', 'newKey: 1') + other],
  ['toleration', deployment('', 'tolerations: [{ key: spot }]')],
  ['resource', deployment('', '', 'resources: { limits: { nvidia.com/gpu: 1 } }')],
  ['ReadWriteOncePod', claim('ReadWriteOncePod')],
  ['a server', deployment('', 'volumes: [{ name: v, nfs: { server: a } }]')],
  ['`externalTrafficPolicy`', deployment() + other + service('externalTrafficPolicy: Local')],
  ['Ingress `it`', deployment() + other + object('Ingress', 'spec: { defaultBackend: { service: { name: web } } }')],
  ['`downscaler/uptime` may stop', annotated('downscaler/uptime: "Mon-Fri 07:00-19:00 UTC"') + other],
  ['`janitor/ttl` may stop', annotated('janitor/ttl: 7d')],
  ['`example.com/awake` may stop', annotated('example.com/awake: "0 7 * * 1-5"')],
  ['`kube-monkey/enabled` may stop', deployment().replace('app: web', 'app: web, kube-monkey/enabled: enabled')],
  [
    '`downscaler/downtime` may stop',
    `${deployment()}---\nkind: Namespace\nmetadata: { name: it, annotations: { downscaler/downtime: always } }`,
  ],
  [
    '`cnpg.io/hibernation` may stop',
    postgres('').replace('name: web', 'name: web, annotations: { cnpg.io/hibernation: "on" }'),
  ],
  ['kind PodChaos', deployment() + object('PodChaos')],
  ['kind CronJob', deployment() + object('CronJob', 'spec: { command: kubectl rollout restart }')],
  ['is not in the files', deployment('', '', 'args: [--addr=other]') + other.replace('spec:', 'spec:\n  replicas: 0')],
  ['`managed` is not understood', postgres('managed: { services: {} }')],
  ['limit on restarts', compose('restart: "on-failure:3"')],
  ['mounted file', compose('volumes: ["./app.yaml:/app.yaml"]')],
  ['a server', compose('volumes: ["v:/data"]', 'volumes: { v: { driver_opts: { type: nfs } } }')],
  ['placement', compose('deploy: { replicas: 2, placement: { constraints: [node.role == manager] } }')],
  ['start-first', compose('deploy: { update_config: { order: start-first } }')],
  ['`option new`', haproxy('option new')],
  ['`on-marked-down`', haproxy('server c c:1 check on-marked-down shutdown-sessions')],
  ['`rate-limit`', haproxy('', 'frontend f\n rate-limit sessions 5\n default_backend web')],
  ['`limit_req`', nginx('limit_req zone=one;')],
  ['`proxy_limit_rate`', nginx('proxy_limit_rate 1k;')],
])('lists %s with its line, for the service that it concerns (%#)', async (words, file) => {
  const entries = await entriesOf(file)
  expect(entries).toEqual({ web: expect.stringContaining(words) })
  expect(entries.web).toMatch(/^compose\.yaml:\d+: /)
})

it.each([
  deployment(
    'progressDeadlineSeconds: 9',
    'nodeSelector: { kubernetes.io/os: linux }',
    'resources: { limits: { cpu: 1 } }',
  ),
  deployment('', 'affinity: { podAffinity: {} }\n      hostNetwork: false') + object('Job'),
  annotated('deployment.kubernetes.io/desired-replicas: "3", prometheus.io/scrape: "true", downscaler/exclude: "true"'),
  annotated(
    'cluster-autoscaler.kubernetes.io/safe-to-evict: "true", kubectl.kubernetes.io/restartedAt: "2026-01-02T03:04:05-07:00"',
  ),
  claim('ReadWriteMany'),
  postgres('imageName: a'),
  compose('mem_limit: 1g', '  seed: { profiles: [seed] }'),
  haproxy(
    'mode http\n retry-on 503\n http-request set-header A b\n option httplog',
    'listen stats\n rate-limit sessions 5',
  ),
  nginx('proxy_set_header A b; } location /static { limit_req zone=one;'),
])('lists nothing that is harmless (%#)', async file => {
  expect(await entriesOf(file)).toEqual({})
})

it('lists a missing file of COMPOSE_FILE for every service', async () => {
  const entry = expect.stringContaining('a file of `COMPOSE_FILE` in .env was not found')
  expect(await entriesOf(compose(''), { '.env': 'COMPOSE_FILE=a.yaml:b.yaml' })).toEqual({ web: entry, other: entry })
})

describe('a draft models', () => {
  it.each(['nodeSelector: { kubernetes.io/hostname: a }', 'nodeName: a', affinity('a')])(
    'one host by %s',
    async pod => {
      const { said, facts } = await imported({ a: deployment('replicas: 3', pod) + other })
      expect(said.kubernetes.deployments).toMatchObject({ web: { on: 'node-1' }, other: { on: 'node' } })
      expect(facts).toEqual([])
    },
  )

  it('one zone, with a node for each pod', async () => {
    const pod = `nodeSelector: { topology.kubernetes.io/zone: a }\n      ${apart}`
    const { said, facts } = await imported({ a: deployment('replicas: 5', pod) })
    expect(said.nodes[said.kubernetes.deployments.web.on]).toMatchObject({ count: 6, in: 'zone-1' })
    expect(facts).toEqual([])
  })

  it('init containers as a longer start', async () => {
    const { said, facts } = await imported({ a: deployment('', 'initContainers: [{ name: migrate }]') })
    expect([said.kubernetes.deployments.web.start, facts]).toEqual(['30s', []])
  })

  it('the server of a proxy', async () => {
    const { said } = await imported({ a: haproxy('') })
    expect(said.services.web['depends-on']).toEqual({ haproxy: 'hard' })
    expect(said.nodes.haproxy).toEqual({ mtbf: '294d', mttr: '15m' })
  })

  it('that a StatefulSet without a claim has no disk in a zone', async () => {
    const { said } = await imported({ a: claim('ReadWriteOnce') + other.replace('Deployment', 'StatefulSet') })
    expect(said.kubernetes['stateful-sets'].other.volume).toBe('regional')
  })
})

describe('calls seem to be missing', () => {
  const shop = (needs: string, rest: string) =>
    `services:\n  shop: { image: a, ports: ["80:80"], depends_on: [${needs}] }\n${rest}`

  it.each([
    ['  b: { image: b, depends_on: [c] }\n  c: { image: c }', 'depends on none of the 2 other services'],
    ['  b: { image: postgres }', 'no file shows who calls `b`'],
  ])('until the entry has a dependency (%#)', async (rest, words) => {
    expect((await entriesOf(shop('', rest))).shop).toContain(words)
    expect(await entriesOf(shop('b', rest))).toEqual({})
  })

  it('behind a server without spans, for the routes that need it', async () => {
    const roots = [cart(200, call('stock')), cart(200, { ...call('stock'), below: [] }), server('web', '/home')]
    const { said } = await draftOf(roots.flatMap(root => request(root)))
    expect(said['not-modelled']).toEqual({ 'get-cart': [expect.stringContaining("the server's span is missing")] })
  })
})

it('lists traced replicas that share a host', async () => {
  const { said } = await draftOf(
    many(20, i => ({ ...cart(200), resource: { 'container.id': `c${i % 2}`, 'host.name': 'a' } })),
  )
  expect(said['not-modelled']).toEqual({ web: [expect.stringContaining('share 1 host')] })
})
