import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { deployment, imported, tried } from './importing.js'

const object = (kind: string, spec: string): string =>
  `---\n{ kind: ${kind}, metadata: { name: shop }, spec: { ${spec} } }\n`
const selector = '{ matchExpressions: [{ key: app, operator: In, values: [web] }] }'
const service = object('Service', 'selector: { app: web }')

it('takes over a Deployment with its budget and autoscaler from another file', async () => {
  const { said } = await imported({
    a: deployment(
      'strategy: { rollingUpdate: { maxUnavailable: 0 } }',
      `affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: ${selector} }] } }`,
      'readinessProbe: { periodSeconds: 2, timeoutSeconds: 0 }, lifecycle: { preStop: { exec: { command: [sleep, "7"] } } }',
    ),
    b:
      object('PodDisruptionBudget', `minAvailable: 50%, selector: ${selector}`) +
      object(
        'HorizontalPodAutoscaler',
        'minReplicas: 4, maxReplicas: 600, scaleTargetRef: { kind: Deployment, name: web }',
      ),
  })
  expect(said.nodes.node.count).toBe(5)
  expect(said.kubernetes.deployments.web).toMatchObject({
    replicas: 4,
    'anti-affinity': true,
    'max-surge': '25%',
    'max-unavailable': 0,
    'pre-stop': '7s',
    'readiness-probe': { period: '2s', timeout: '1s', 'failure-threshold': 3 },
    'disruption-budget': { 'min-available': '50%' },
    autoscaler: { 'min-replicas': 4, 'max-replicas': 500, target: '80%' },
  })
})

it.each([
  ['StatefulSet', 'podManagementPolicy: Parallel', 'stateful-sets', { 'pod-management': 'parallel' }],
  ['StatefulSet', 'minReadySeconds: 4', 'stateful-sets', { 'min-ready': '4s' }],
  ['DaemonSet', '', 'deployments', { replicas: 3, 'max-surge': 0, 'max-unavailable': 1 }],
  ['ReplicationController', 'replicas: 2', 'replica-sets', { replicas: 2 }],
  ['Deployment', 'strategy: { type: Recreate }', 'deployments', { strategy: 'recreate' }],
  ['Deployment', 'replicas: {{ replicas }}', 'deployments', { replicas: 1 }],
])('reads a %s with `%s`', async (kind, spec, section, settings) => {
  const { said } = await imported({
    a: deployment(spec, 'tolerations: [{ operator: Exists }]').replace('Deployment', kind),
  })
  expect(said.kubernetes[section].web).toMatchObject({ ...settings, toleration: '10y' })
})

it('reads a List in JSON without the objects that others own, and applies a patch', async () => {
  const web = parse(deployment('', 'terminationGracePeriodSeconds: 0', 'livenessProbe: { periodSeconds: 4 }'))
  const set = {
    ...web,
    kind: 'ReplicaSet',
    metadata: { name: 'x', ownerReferences: [{ kind: 'Deployment', name: 'web' }] },
  }
  const { said } = await imported({
    a: JSON.stringify({ kind: 'List', items: [web, set] }),
    b: deployment('replicas: 5'),
  })
  expect(Object.keys(said.services)).toEqual(['web'])
  expect(said.kubernetes.deployments.web).toMatchObject({ replicas: 5, 'liveness-probe': { period: '4s' } })
})

it('finds calls through ConfigMaps and Services', async () => {
  const front = deployment('', '', 'envFrom: [{ configMapRef: { name: c } }]').replaceAll('web', 'front')
  const map = '---\nkind: ConfigMap\nmetadata: { name: c }\ndata: { A_ADDR: "shop.default.svc:80", B_HOST: gone }'
  const { said } = await imported({ a: deployment() + service + front + map })
  expect(said.services.front['depends-on']).toEqual({ web: 'hard', gone: 'hard' })
})

it('joins a proxy with the largest workload of a Service', async () => {
  const a = deployment('replicas: 2') + deployment().replace('name: web', 'name: canary') + service
  const { said } = await imported({ a, b: 'backend be\n server s shop:80 check' })
  expect(said.services).toEqual({
    be: expect.objectContaining({ on: 'web' }),
    canary: { on: 'canary' },
    haproxy: { on: 'haproxy' },
  })
})

it.each([
  [
    'a server for each pod of a Deployment',
    deployment('replicas: 2'),
    'backend web\n server a 10.0.0.1\n server b 10.0.0.2',
  ],
  [
    'one pod of a StatefulSet',
    deployment('replicas: 2').replace('Deployment', 'StatefulSet'),
    'backend b\n server a web-0.web',
  ],
  ['pods and a machine', deployment(), 'backend b\n server a web\n server b 10.0.0.2 backup'],
])('writes a valid scenario for %s', async (_, a, b) => {
  await imported({ a, b })
})

it('takes over volumes, spread constraints and a startup probe, and adds zones', async () => {
  const term = `labelSelector: ${selector}, topologyKey`
  const { said } = await imported({
    a: deployment(
      'replicas: 3\n  podManagementPolicy: ""\n  volumeClaimTemplates: [{ spec: { accessModes: [ReadWriteOnce] } }]',
      `topologySpreadConstraints: [{ ${term}: topology.kubernetes.io/zone, maxSkew: 2 }, { ${term}: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway }]
      affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ podAffinityTerm: { ${term}: topology.kubernetes.io/zone } }] } }`,
      'startupProbe: { failureThreshold: 30 }',
    ).replace('Deployment', 'StatefulSet'),
    b: deployment().replace('Deployment', 'DaemonSet').replaceAll('web', 'agent'),
  })
  expect([said.zones.zone.count, said.nodes.node.count, said.kubernetes.deployments.agent.replicas]).toEqual([3, 6, 6])
  expect(said.kubernetes['stateful-sets'].web).toMatchObject({
    volume: 'zonal',
    'anti-affinity': { preferred: 'zones' },
    'topology-spread': [
      { over: 'zones', 'max-skew': 2 },
      { over: 'nodes', 'when-unsatisfiable': 'schedule-anyway' },
    ],
    'startup-probe': { 'failure-threshold': 30 },
  })
})

it('refuses too many pods before it reads the other workloads, and counts no room for rollouts in a StatefulSet', async () => {
  const six = (container: string): string =>
    Array.from({ length: 6 }, (_, i) => deployment('replicas: 500', '', container).replace('web', `web${i}`)).join('')
  const { code, err } = await tried({ a: `${six('')}---\nkind: Deployment\n` })
  expect(code).toBe(2)
  expect(err).toMatch(/^error\[S272\]: this needs room for more than `5000` pods/)
  // The workload without a name shows that the others were accepted.
  const stateful = six('').replaceAll('Deployment', 'StatefulSet')
  for (const a of [stateful, six('image: etcd')])
    expect((await tried({ a: `${a}---\nkind: Deployment\n` })).err).toMatch(/^error\[S271\]/)
})
