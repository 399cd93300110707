import { describe, expect, it } from 'vitest'
import { ksTwoSample } from '../../../support/ks.js'
import { columnOf, diskStalls, type Recording, setupOf } from '../support/preset-recordings.js'
import { downtimes, median, type Setup, trialsOf } from '../support/presets.js'

const TRIALS = 20

/** The leader is db-1 from 1s on. */
const stalling = (protocol: string, nodes: string, length: string, rest = ''): Setup => ({
  protocol,
  horizon: '60s',
  faults: [`at: 12s, for: ${length}, disk-stall: ${nodes}`],
  rest: `operations: { lead: { at: 1s, service: s, transfer: db-1 } }\n${rest}`,
  cause: 'f0',
})

function stallOf(recording: Recording): Setup {
  const { protocol } = setupOf({ ...recording, product: recording.product.replace('-disk', '') })
  return stalling(protocol, recording.fault === 'leader' ? 'db-1' : 'db-2', `${recording.settings['stall']}ms`)
}

/** The recorder writes every 100 ms, and only some of these writes succeed at once on a busy machine. */
const RESOLUTION = 300

describe.each(diskStalls())('a preset against the recording $name', recording => {
  const gaps = columnOf(recording, 'gap')
  const hasElections = columnOf(recording, 'terms').some(terms => terms > 0)

  it('is down for as long as the product, and elects only if the product does', () => {
    const trials = hasElections ? TRIALS : 2
    const simulated = downtimes(stallOf(recording), trials)
    expect(Math.abs(median(simulated) - median(gaps))).toBeLessThan(RESOLUTION)
    for (const { services } of trialsOf(stallOf(recording), 2))
      expect(services[0].failovers.length > 0).toBe(hasElections)
    if (!hasElections) return
    // The first write after the election is sent 50 ms later on average.
    const { distance, critical } = ksTwoSample(
      gaps,
      simulated.map(time => time + 50),
      0.001,
    )
    expect(distance).toBeLessThan(critical)
  })
})

describe.each(['{ etcd: { release: 3.5 } }', '{ consul: { raft_multiplier: 1 } }'])('%s', protocol => {
  it('is down while the disks of a majority hang, and recovers', () => {
    const [downtime] = downtimes(stalling(protocol, '[db-2, db-3]', '20s'), 1)
    expect(downtime).toBeGreaterThanOrEqual(20_000)
    expect(downtime).toBeLessThan(26_000)
  })

  it('answers the requests of a short stall late', () => {
    const users = 'workload: { users: { to: s, arrivals: 20/s, timeout: 1s } }'
    const [{ services, workloads }] = trialsOf({ ...stalling(protocol, 'db-1', '300ms', users), horizon: '15s' }, 1)
    expect(workloads[0].failed).toBe(0)
    expect(services[0].downtime / 1000).toBeCloseTo(300, -2)
  })

  it('does not count a member that restarts on a hung disk', () => {
    const setup = stalling(protocol, 'db-2', '40s')
    const faults = [...setup.faults!, 'at: 13s, for: 1s, crash: db-2', 'at: 20s, for: 10s, crash: db-3']
    const [{ services }] = trialsOf({ ...setup, faults }, 1)
    expect(services[0].downtime).toBeGreaterThanOrEqual(10e6)
  })
})

it('a restarted holder of a Lease waits for its end, also without another candidate', () => {
  const protocol = '{ kubernetes-lease: { store: aux-1 } }'
  const setup = { protocol, count: 1, faults: ['at: 1s, kill-leader: s, for: 1s'], horizon: '40s' }
  for (const downtime of downtimes(setup, 3)) {
    expect(downtime).toBeGreaterThan(16_000)
    expect(downtime).toBeLessThan(21_000)
  }
})
