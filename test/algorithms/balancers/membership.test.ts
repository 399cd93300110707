import { describe, expect, it } from 'vitest'
import { envoy, finagle, grpc, linkerd, nginx, prequal } from '../../../src/algorithms/balancers/index.js'
import { SeedTree } from '../../support/seed-tree.js'
import { Host } from './policy-host.js'
import { type Subject, subject, subjects } from './policy-subjects.js'

const PODS = 3
const SLOTS = 12
const FAILED = { outcome: 'timeout', status: 0, latency: 1e6 } as const

const ROUND_ROBIN = { by: 'round-robin' } as const
const BY_FAILURES = { failurePercentage: true, failureHosts: 1, failureRequests: 1, interval: 1e6 }

/** Their figures depend on the number of members: panic, the limit of ejections, and a single server of nginx. */
const counting: readonly Subject[] = [
  subject(envoy, { policy: ROUND_ROBIN }),
  subject(envoy, { policy: ROUND_ROBIN, outliers: { maxEjected: 20 } }),
  subject(envoy, { policy: ROUND_ROBIN, outliers: { maxEjected: 50 } }),
  subject(envoy, { policy: ROUND_ROBIN, subset: { match: ['new'], fallback: 'any' } }, {}, i => ({
    metadata: i < PODS ? [] : ['new'],
  })),
  subject(grpc, { policy: { by: 'round_robin' }, outliers: { ...BY_FAILURES, maxEjected: 20 } }),
  subject(finagle, {}),
  subject(finagle, { aperture: { by: 'deterministic', client: 1, clients: 3, least: 2 } }),
  subject(prequal, { pool: 2 }),
]

function hostWith(one: Subject, slots: number, pods: number): Host {
  const host = new Host(one, new Array(slots).fill(1), new SeedTree('membership').stream('picks'))
  // Intervals begin with the first event.
  host.tell({ kind: 'clock', now: host.now })
  for (let server = pods; server < slots; server++) host.tell({ kind: 'down', server, now: host.now, membership: true })
  return host
}

/** The servers of 60 requests, of which those to the servers in `failing` fail. */
function picks(host: Host, failing: readonly number[] = []): number[] {
  return Array.from({ length: 60 }, (_, k) => {
    host.now += 100_000
    const server = host.ask(`k${k}`)
    if (server < 0) return server
    if (!failing.includes(server)) host.end(0)
    else host.tell({ kind: 'ended', server, id: host.open.pop()![0], now: host.now, ending: FAILED, again: false })
    return server
  })
}

describe('a server that service discovery has removed', () => {
  it.each([...subjects, ...counting].filter(({ policy }) => policy.name !== 'haproxy'))(
    'changes no choice of $name',
    one => expect(picks(hostWith(one, SLOTS, PODS), [0, 1])).toEqual(picks(hostWith(one, PODS, PODS), [0, 1])),
  )

  // HAProxy keeps free slots as servers that are down, and its order of turns depends on their history.
  it.each(subjects.filter(({ policy }) => policy.name === 'haproxy'))('is never chosen by $name', one => {
    expect(picks(hostWith(one, SLOTS, PODS)).filter(server => server < 0 || server >= PODS)).toEqual([])
  })

  it('leaves nginx a single server, whose failures it does not count', () => {
    const host = hostWith(subject(nginx, { method: 'round-robin' }), 2, 1)
    expect(new Set(picks(host, [0]))).toEqual(new Set([0]))
  })

  it('leaves no server to any policy if it was the last', () => {
    expect(subjects.filter(one => hostWith(one, 2, 0).ask('k') !== -1).map(({ name }) => name)).toEqual([])
  })

  it.each([
    subject(envoy, { policy: ROUND_ROBIN, outliers: { maxEjected: 50, baseEjection: 300e6 } }),
    subject(grpc, { policy: { by: 'round_robin' }, outliers: { ...BY_FAILURES, baseEjection: 300e6 } }),
    subject(nginx, { method: 'round-robin' }, {}, () => ({ failTimeout: 300 })),
    subject(finagle, { load: 'peak-ewma' }),
    subject(linkerd, { breaker: {}, defaultLatency: 1000 }),
  ])('leaves its failures to no successor under $name', one => {
    const host = hostWith(one, PODS, PODS)
    picks(host, [0])
    expect(picks(host, [0])).not.toContain(0)
    for (const kind of ['down', 'up'] as const) host.tell({ kind, server: 0, now: host.now, membership: true })
    expect(picks(host)).toContain(0)
  })

  it('does not return by an operator’s order, and its return ends no drain', () => {
    const host = hostWith(subject(envoy, { policy: ROUND_ROBIN }), 3, 1)
    const { now } = host
    host.tell({ kind: 'ready', server: 1, now })
    host.tell({ kind: 'drain', server: 2, now })
    host.tell({ kind: 'up', server: 2, now, membership: true })
    expect(new Set(picks(host))).toEqual(new Set([0]))
  })
})
