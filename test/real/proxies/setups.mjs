// Each setup has the real configuration (`real`), and beside it what a reader of the manual writes (`balancer`, `clients`).
// `wait` is how long a real client waits, in ms. `checks` is the interval of health checks, in seconds.
const CHECK = 'option httpchk GET /health\n default-server check'
const RETRY = `${CHECK}\n option redispatch 1\n retry-on conn-failure empty-response response-timeout 503`
const RETRYING =
  '{ policy: { haproxy: { redispatch: 1, retry-on: [conn-failure, empty-response, response-timeout, "503"] } }, health-check: haproxy }'
const REDISPATCH = '{ policy: { haproxy: { redispatch: 1 } }, health-check: { haproxy: {}, connect-only: true } }'
const PROBED =
  '{ policy: round-robin, health-check: { kubernetes: { period: 2s, timeout: 1s, failure-threshold: 1 } } }'
const PINGS = { 'grpc.keepalive_time_ms': 10000, 'grpc.keepalive_timeout_ms': 2000 }
const ROUND_ROBIN = { 'grpc.service_config': '{"loadBalancingConfig":[{"round_robin":{}}]}' }
const IMPATIENT = 'timeout: 60s, deadline: 1s'
const PATIENT = 'timeout: 500ms, deadline: 3s'

export const SETUPS = {
  'haproxy-plain': { front: 'haproxy', real: 'mode http', balancer: '{ policy: haproxy }', clients: IMPATIENT },
  'haproxy-checks': {
    front: 'haproxy',
    real: `mode http\n ${CHECK}`,
    checks: 2,
    balancer: '{ policy: haproxy, health-check: haproxy }',
    clients: IMPATIENT,
  },
  'haproxy-port-check': {
    front: 'haproxy',
    real: 'mode http\n default-server check',
    checks: 2,
    skip: ['stop', 'errors', 'slow', 'undrained', 'drained'],
    balancer: '{ policy: haproxy, health-check: { haproxy: {}, connect-only: true } }',
    clients: IMPATIENT,
  },
  'haproxy-retries': {
    front: 'haproxy',
    real: `mode http\n ${RETRY}`,
    checks: 2,
    balancer: RETRYING,
    clients: IMPATIENT,
  },
  'haproxy-patient': {
    front: 'haproxy',
    real: `mode http\n ${RETRY}\n timeout server 500ms`,
    wait: 3000,
    checks: 2,
    balancer: RETRYING,
    clients: PATIENT,
  },
  'tcp-twelve-pools': {
    front: 'haproxy',
    real: `mode tcp\n ${CHECK}`,
    count: 12,
    checks: 2,
    balancer: '{ policy: haproxy, health-check: haproxy }',
    clients: 'timeout: 1s, connections: 12',
  },
  'tcp-one-pool': {
    front: 'haproxy',
    real: `mode tcp\n ${CHECK}`,
    work: 250,
    wait: 5000,
    checks: 2,
    skip: ['errors', 'slow'],
    balancer: '{ policy: haproxy, health-check: haproxy }',
    clients: 'timeout: 5s, connections: 3',
  },
  'tcp-grpc': {
    front: 'haproxy',
    real: 'mode tcp\n option redispatch 1\n default-server check',
    channel: {},
    count: 12,
    checks: 2,
    balancer: REDISPATCH,
    clients: 'timeout: 1s, connections: { count: 12, dead-after: never }',
  },
  'tcp-grpc-pings': {
    front: 'haproxy',
    real: 'mode tcp\n option redispatch 1\n default-server check',
    channel: PINGS,
    count: 12,
    checks: 10,
    skip: ['errors'],
    balancer: REDISPATCH,
    clients: 'timeout: 1s, connections: { count: 12, dead-after: 2s..12s }',
  },
  'nginx-plain': { front: 'nginx', real: '', balancer: '{ policy: nginx }', clients: IMPATIENT },
  'nginx-patient': {
    front: 'nginx',
    real: 'proxy_read_timeout 500ms; proxy_next_upstream error timeout http_503;',
    wait: 3000,
    balancer: '{ policy: { nginx: { next-on: [error, timeout, "503"] } } }',
    clients: PATIENT,
  },
  'nginx-one-try': {
    front: 'nginx',
    real: 'proxy_read_timeout 500ms; proxy_next_upstream_tries 1;',
    wait: 3000,
    balancer: '{ policy: { nginx: { next-tries: 1 } } }',
    clients: PATIENT,
  },
  'caddy-plain': {
    front: 'caddy',
    real: '',
    isRandom: true,
    skip: ['drained', 'errors'],
    balancer: '{ policy: random }',
    clients: 'timeout: 1s',
  },
  'caddy-checks': {
    front: 'caddy',
    real: 'lb_policy round_robin\nhealth_uri /health\nhealth_interval 2s\nhealth_timeout 1s',
    checks: 2,
    balancer: PROBED,
    clients: 'timeout: 1s',
  },
  'caddy-passive': {
    front: 'caddy',
    real: 'lb_policy round_robin\nfail_duration 10s\nlb_try_duration 5s',
    skip: ['drained'],
    balancer: '{ policy: { nginx: { next-on: [error] } } }',
    clients: IMPATIENT,
  },
  'traefik-plain': {
    front: 'traefik',
    real: {},
    skip: ['drained', 'slow'],
    balancer: '{ policy: round-robin }',
    clients: 'timeout: 1s',
  },
  'traefik-checks': {
    front: 'traefik',
    real: { healthCheck: { path: '/health', interval: '2s', timeout: '1s' } },
    checks: 2,
    balancer: PROBED,
    clients: 'timeout: 1s',
  },
  'traefik-retries': {
    front: 'traefik',
    real: {},
    attempts: 3,
    skip: ['drained'],
    balancer: '{ policy: { nginx: { next-on: [error], idempotent: false, servers: { web: { max-fails: 0 } } } } }',
    clients: IMPATIENT,
  },
  'grpc-pick-first': { channel: {}, skip: ['drained'], balancer: '{ policy: grpc }', clients: 'timeout: 1s' },
  'grpc-round-robin': {
    channel: ROUND_ROBIN,
    skip: ['drained'],
    balancer: '{ policy: { grpc: { policy: round_robin } } }',
    clients: 'timeout: 1s',
  },
  'grpc-pings': {
    channel: { ...ROUND_ROBIN, ...PINGS },
    checks: 10,
    skip: ['drained', 'errors', 'slow', 'stop'],
    balancer:
      '{ policy: { grpc: { policy: round_robin } }, health-check: { kubernetes: { period: 10s, timeout: 2s, failure-threshold: 1 } } }',
    clients: 'timeout: 1s',
  },
}

export const SECONDS = 45
const fault = what => `faults:\n  trouble: { at: 5s, for: 20s, ${what} }\n`
const restart = keys => `operations:\n  deploy: { at: 4s, service: api, restart: { ${keys} } }\n`
const EVENTS = {
  kill: () => fault('kill-process: web-1'),
  stop: () => fault('stop-process: web-1'),
  hang: () => fault('hang-process: web-1'),
  errors: () => '',
  slow: () => fault('slow: web-1, factor: 100'),
  undrained: () => restart('drain: false, down: 5s, pause: 6.7s'),
  drained: ({ front }) =>
    restart(
      `${front === 'caddy' || front === 'traefik' ? 'endpoint-lag: 0s..2s, ' : ''}pre-stop: 3s, down: 4s, pause: 4.7s`,
    ),
}

/** The scenario of a cell such as `nginx-plain hang`. */
export function scenarioOf(cell) {
  const [name, event] = cell.split(' ')
  const setup = SETUPS[name]
  return `version: 1
name: ${cell}
horizon: ${SECONDS}s
trials: 20
nodes:
  web: { count: 3, process: { shutdown: 1s } }
services:
  api:
    on: web
    concurrency: 100
    balancer: ${setup.balancer}
${event === 'errors' ? '    errors: { web-1: 100% }\n' : ''}workload:
  users: { to: api, arrivals: { regular: 10/s }, service: ${setup.work ?? 20}ms, ${setup.clients} }
${EVENTS[event](setup)}`
}
