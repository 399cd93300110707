import { describe, expect, it } from 'vitest'
import { MILLISECOND, SECOND } from '../../../src/base/units/index.js'
import { costly } from '../../support/costly.js'
import { scenarioOf } from '../../support/durability.js'
import { codesOf, studyOf } from '../../support/studies.js'
import { trialsOf } from '../../support/trials.js'

const world = (rest, links = '{ between: [eu, asia], latency: 110ms }') => `horizon: 1m
trials: 2
regions: { us: {}, eu: {}, asia: {} }
network: { within-region: { latency: 1ms }, between-regions: { latency: 50ms }, links: [${links}] }
nodes: { virginia: { in: us }, paris: { in: eu }, tokyo: { in: asia } }
${rest}`

const from = (...regions) =>
  `workload: { ${regions.map(one => `${one}-users: { to: site, in: ${one}, arrivals: 10/s, service: 0us, timeout: 1s }`)} }`

const millisecondsOf = ({ workloads }, quantile = 'p50') =>
  workloads.filter(({ id }) => id.endsWith('-users')).map(({ latency }) => Math.round(latency[quantile] / MILLISECOND))

describe('clients in a region', () => {
  it('use the link of their pair of regions, or else its class', async () => {
    const result = await studyOf(world(`services: { site: { on: paris } }\n${from('us', 'eu', 'asia')}`))
    expect(millisecondsOf(result)).toEqual([100, 2, 220])
  })

  it.each([
    ['nodes', 'site: { on: [virginia, paris], balancer: { policy: nearest } }'],
    ['services', 'site: { of: [a, b], balancer: { policy: nearest } }, a: { on: virginia }, b: { on: paris }'],
  ])('go to the nearest of several %s', async (_, services) => {
    const result = await studyOf(world(`services: { ${services} }\n${from('us', 'eu', 'asia')}`))
    expect(millisecondsOf(result, 'max')).toEqual([2, 2, 100])
  })

  it('go to the next region while theirs is down', async () => {
    const result = await studyOf(
      world(`services: { site: { of: [a, b, c], balancer: { policy: nearest } }, a: { on: paris }, b: { on: virginia }, c: { on: tokyo } }
faults: { outage: { at: 0s, for: 40s, crash: tokyo } }
${from('asia')}`),
    )
    expect([millisecondsOf(result, 'min'), millisecondsOf(result, 'max')]).toEqual([[2], [100]])
    expect(result.workloads[0].failed).toBe(0)
  })

  it('are refused in an unknown domain, as is a link that is named twice', () => {
    const services = 'services: { site: { on: paris } }'
    expect(codesOf(world(`${services}\n${from('azia')}`))).toEqual(['S201'])
    expect(
      codesOf(world(services, '{ between: [eu, us], latency: 1ms }, { between: [us, eu], latency: 2ms }')),
    ).toEqual(['S212'])
  })
})

describe('a preferred leader', () => {
  const RAFT = 'raft: { election-timeout: 1s..2s, heartbeat: 200ms, prefer: us }'
  const store = (protocol, more = '') =>
    world(`services: { site: { on: [virginia, paris, tokyo], protocol: { ${protocol} } } }
faults: { reboot: { at: 5s, for: 5s, crash: virginia } }
${more}`)

  // A write takes the way to the leader and back, and one round trip from there to the nearest follower.
  costly('leads again after its reboot', async () => {
    const [median] = millisecondsOf(await studyOf(store(RAFT, from('us'))))
    expect(Math.abs(median - 102)).toBeLessThan(10)
  })

  it.each([RAFT, 'etcd: { prefer: virginia }'])('is the leader at each of its crashes with %s', protocol => {
    const scenario = scenarioOf(store(protocol).replace('at: 5s', 'at: [10s, 30s, 50s]'))
    for (const { services } of trialsOf(scenario, 10))
      expect(services[0].records.filter(({ length }) => length > SECOND / 2)).toHaveLength(3)
  })

  costly('has the same outages when every heartbeat is simulated', () => {
    const [leap, full] = ['leap', 'full'].map(fidelity => {
      const trials = trialsOf(scenarioOf(store(RAFT, `fidelity: ${fidelity}`)), 60)
      return trials.reduce((sum, { services }) => sum + services[0].downtime, 0) / trials.length / SECOND
    })
    expect(full).toBeGreaterThan(1)
    expect(Math.abs(leap / full - 1)).toBeLessThan(0.15)
  })
})
