// Keywords whose effect depends on a mode, a container or another line. The rows on HAProxy were tried with 2.6.12.
import { describe, expect, it } from 'vitest'
import { deployment, imported, tried } from './importing.js'

describe('HAProxy', () => {
  const backend = (lines: string, options = '') =>
    imported({
      a: `listen api\n  bind :80\n  ${lines.replaceAll('; ', '\n  ')}\n  server a 10.0.0.1:80 ${options}\n  server b 10.0.0.2:80 ${options}`,
    })

  it.each([
    ['mode tcp; retry-on all-retryable-errors', { 'retry-on': ['conn-failure'] }],
    ['mode tcp; retry-on 503', { retries: 0 }],
    ['mode http; retry-on conn-failure 503', { 'retry-on': ['conn-failure', 503] }],
    [
      'mode http; retry-on conn-failure 503; http-request disable-l7-retry if METH_POST',
      { 'retry-on': ['conn-failure'] },
    ],
  ])('retries with `%s` as %j', async (lines, policy) => {
    const { said, facts } = await backend(lines)
    expect(said.services.api.balancer.policy.haproxy).toMatchObject(policy)
    expect(facts).toEqual([])
  })

  it.each([
    ['mode http; cookie WHO insert', 'cookie x', true],
    ['mode tcp; cookie WHO insert', 'cookie x', undefined],
    ['stick on src', '', true],
    ['stick match src', '', undefined],
    ['stick on src', 'non-stick', undefined],
    ['stick on src; default-server non-stick', 'stick', true],
  ])('with `%s` and servers with `%s` is sticky: %s', async (lines, options, sticky) => {
    expect((await backend(lines, options)).said.services.api.balancer.sticky).toBe(sticky)
  })

  it.each([
    ['mode http; timeout server 9s; timeout client 2s', '9s'],
    ['mode tcp; timeout server 9s; timeout client 2s', '2s'],
    ['mode tcp; timeout server 9s; timeout client 2s; timeout tunnel 20s', '20s'],
  ])('with `%s` waits for %s', async (lines, timeout) => {
    expect((await backend(lines)).said.workload['to-api'].timeout).toBe(timeout)
  })

  it.each([
    ['http-reuse always', '', 'http-reuse safe', ''],
    ['bind :81 maxconn 5', '', 'bind :81 ssl', ''],
    ['acl few nbsrv(api) lt 2; monitor fail if few', '', 'acl few path /x; monitor fail if few', ''],
    ['redirect location /sorry if { nbsrv lt 2 }', '', 'redirect location /queue if { path /queue }', ''],
    ['source 0.0.0.0:1025-1030', '', 'source 0.0.0.0', ''],
    ['tune.buffers.limit 9', '', 'tune.bufsize 32768', ''],
    ['mode http', 'resolvers dns', 'mode http', 'resolve-prefer ipv4'],
    ['mode http', 'check port 81', 'option httpchk', 'check port 81'],
  ])('lists `%s` with servers with `%s`, but not `%s` with `%s`', async (harmful, options, harmless, others) => {
    expect((await backend(harmful, options)).facts).toHaveLength(1)
    expect((await backend(harmless, others)).facts).toEqual([])
  })
})

describe('nginx', () => {
  const site = (location: string, more = '', upstream = 'server a:80; server b:80;') =>
    imported({
      a: `upstream app { ${upstream} }\nserver { location / { proxy_pass http://app; ${location} } ${more} }`,
    })
  const SPARE = 'location @spare { proxy_pass http://spare:80; }'

  it.each([
    ['proxy_request_buffering off;', 'proxy_buffering off;'],
    ['proxy_cache_lock on;', 'proxy_cache_lock off;'],
    ['proxy_send_timeout 2s;', 'proxy_send_timeout 2s; proxy_read_timeout 2s;'],
  ])('lists `%s`, but not `%s`', async (harmful, harmless) => {
    expect((await site(harmful)).facts).toHaveLength(1)
    expect((await site(harmless)).facts).toEqual([])
  })

  it.each([
    ['502 504 = @spare', 'server a:80;', ['error', 'timeout']],
    ['502 =200 @spare', 'server a:80;', ['error']],
    ['502 504 = @spare', undefined, undefined],
  ])('makes a backup of `error_page %s` before %s', async (page, upstream, nextOn) => {
    const { services } = (await site(`error_page ${page};`, SPARE, upstream)).said
    expect(Object.keys(services)).toEqual(['app', 'nginx'])
    const { servers, 'next-on': reasons } = services.app.balancer.policy.nginx
    expect([servers.spare, reasons]).toEqual([expect.objectContaining({ backup: true, 'max-fails': 0 }), nextOn])
  })

  it.each(['502 504 @spare', '404 = @spare', '502 = @spare'])('makes none of `error_page %s`', async page => {
    expect((await site(`error_page ${page};`, SPARE)).said.services.app.on).toEqual(['a', 'b'])
  })

  it('keeps a server that is down beside a single one, and does not count it as a spare', async () => {
    const { app } = (await site('', '', 'server a:80; server b:80 down;')).said.services
    expect(app).toMatchObject({ on: ['a', 'app-unused'], needs: 'all' })
    expect(app.balancer.policy.nginx.servers['app-unused']).toEqual({ down: true })
  })

  it('does not repeat a call of gRPC', async () => {
    const { said } = await imported({
      a: 'upstream app { server a:80; server b:80; }\nserver { location / { grpc_pass app; grpc_next_upstream error timeout non_idempotent; } }',
    })
    expect(said.services.app.balancer.policy.nginx.idempotent).toBe(false)
  })

  it('finds an include among the given files', async () => {
    const { said, facts } = await imported({
      'nginx.conf': 'http { proxy_read_timeout 7s; include /etc/nginx/sites/*.site; }',
      'elsewhere/shop.site': 'server { location / { proxy_pass http://shop:80; } }',
    })
    expect([facts, said.workload['to-shop'].timeout]).toEqual([[], '7s'])
  })
})

describe('Kubernetes', () => {
  const HOOK = 'lifecycle: { preStop: { sleep: { seconds: 20 } } }'
  const withSidecar = (main: string, sidecar: string, targetPort = 80) =>
    imported({
      a: `${deployment('', '', `ports: [{ containerPort: 80 }], ${main}`)}        - { name: side, ${sidecar} }
---
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: ${targetPort} }] }`,
    })

  it.each([
    ['', HOOK, 80, undefined, 0],
    [HOOK, '', 80, '20s', 0],
    [HOOK, 'ports: [{ containerPort: 81 }]', 80, '20s', 1],
    [HOOK, 'ports: [{ containerPort: 81 }]', 81, undefined, 0],
    [HOOK, `ports: [{ containerPort: 81 }], ${HOOK}`, 81, '20s', 0],
    [HOOK, 'ports: [{ containerPort: 81, name: metrics }]', 80, '20s', 0],
  ])('takes the hook of the container that serves (%#)', async (main, sidecar, port, preStop, listed) => {
    const { said, facts } = await withSidecar(main, sidecar, port)
    expect([said.kubernetes.deployments.web['pre-stop'], facts.length]).toEqual([preStop, listed])
  })

  it('does not lend the probe of a sidecar to the application', async () => {
    const { said, facts } = await withSidecar('', 'readinessProbe: { periodSeconds: 1 }')
    expect([said.kubernetes.deployments.web['readiness-probe'], facts.length]).toEqual([undefined, 1])
  })

  it.each([
    ['ReadWriteOnce', 'ReadWriteOnce', 0],
    ['ReadWriteOncePod', 'ReadWriteOnce', 1],
    ['ReadWriteMany', undefined, 0],
  ])('writes a claim with %s as `access: %s`', async (mode, access, listed) => {
    const { said, facts } = await imported({
      a: `${deployment('replicas: 3', 'volumes: [{ name: d, persistentVolumeClaim: { claimName: d } }]')}---
kind: PersistentVolumeClaim
metadata: { name: d }
spec: { accessModes: [${mode}] }`,
    })
    expect([said.kubernetes.deployments.web.access, facts.length]).toEqual([access, listed])
  })

  it.each([
    ['enabled', 1],
    ['disabled', 0],
  ])('lists a namespace with `istio-injection: %s` %i times', async (value, listed) => {
    const a = `${deployment()}---\nkind: Namespace\nmetadata: { name: shop, labels: { istio-injection: ${value} } }`
    expect((await imported({ a })).facts).toHaveLength(listed)
  })
})

describe('Compose', () => {
  const web = (keys: string) => imported({ a: `services:\n  web: { image: shop, ${keys} }` })

  it.each([
    ['logging: { driver: fluentd }', 'logging: { driver: fluentd, options: { mode: non-blocking } }'],
    ['ulimits: { nofile: { soft: 64, hard: 9000 } }', 'ulimits: { nofile: 65535 }'],
    ['pids_limit: 20', 'pids_limit: -1'],
  ])('lists `%s`, but not `%s`', async (harmful, harmless) => {
    expect((await web(harmful)).facts).toHaveLength(1)
    expect((await web(harmless)).facts).toEqual([])
  })

  it.each([
    ['command: gunicorn --workers 3 --threads 4 app', 12],
    ['command: gunicorn -w 3 app', 3],
    ['command: gunicorn -w 3 -k gevent app', 100],
    ['environment: { WEB_CONCURRENCY: 2, RAILS_MAX_THREADS: 5 }', 10],
    ['environment: { SERVER_TOMCAT_THREADS_MAX: 40 }', 40],
    ['environment: { WORKERS: 2, MAX_CONNECTIONS: 7 }', 100],
  ])('with `%s` has a concurrency of %i', async (keys, concurrency) => {
    expect((await web(keys)).ofRequests.web.concurrency).toBe(concurrency)
  })

  it('calls what a service depends on', async () => {
    const { ofRequests } = await imported({
      a: 'services:\n  web: { depends_on: { db: {}, ads: { required: false } } }\n  db: { image: postgres }\n  ads: { image: ads }',
    })
    expect(ofRequests.web.calls).toMatchObject([{ to: 'db' }, { to: 'ads', optional: true }])
  })
})

it.each([
  'version: 1\nname: x\nnodes: { a: {} }\nservices: { a: { on: a } }',
  'extends: draft.yaml\nservices: { web: { needs: 2 } }',
  'version: 1\nname: x\nservices: { cdn: { availability: 99.9% } }',
])('recognises the scenario %j', async a => {
  const { code, err } = await tried({ a })
  expect([code, err]).toEqual([2, expect.stringContaining('this is a scenario already')])
})
