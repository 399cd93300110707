import { expect, it } from 'vitest'
import { compile } from '../../../src/simulate/cluster/index.js'
import { causes } from '../../../src/simulate/study/unseen/index.js'
import { scenarioOf } from '../../support/nested.js'
import { runText } from './support/run-text.js'

const pods = (set: string, nodes = '', settings = '') => `horizon: 1y
zones: { a: {}, b: {} }
nodes: { worker: { count: 4, spread: zones, mtbf: 1y, mttr: { constant: 10d } }, ${nodes} }
kubernetes: { deployments: { web: { on: worker, ${set} } }, ${settings} }
services: { s: { on: web, needs: any } }`

const away = 10 / 375
const failing = (mtbf: string, mttr: string) => `mtbf: ${mtbf}, mttr: { constant: ${mttr} }`
// Frequent brief outages make the plain interval narrow.
const blip = 'blip: { mtbf: 20h, for: 100ms, errors: { service: s, share: 100% } }'

// Twelve trials have about a dozen faults of each kind or more. With these seeds, none of them causes the outage.
const cases = [
  {
    name: 'both nodes of the zone of a volume are down',
    text: pods('volume: zonal, access: ReadWriteMany'),
    truth: away ** 2,
    seed: 1,
  },
  {
    name: 'a node is lost while the control plane is down',
    text: pods('', `master: { ${failing('1y', '10d')} }`, 'control-plane: { on: master }'),
    // The pod waits for the rest of that repair, which is 5 days on average.
    truth: away * (5 / 375),
    seed: 3,
    enough: 1000,
  },
  {
    name: 'two containers hang',
    text: `${pods('replicas: 2, failures: { bug: { mtbf: 1y, effect: hang-process, for: 10d } }')}
faults: { ${blip} }`,
    truth: away ** 2,
    seed: 2,
  },
  {
    name: 'the primary crashes while the standby copies',
    text: `horizon: 100h
nodes: { db: { count: 2, ${failing('100h', '1h')} } }
services: { s: { on: db, standby: { resync: 3h, stale: refuse, promotion: 1s } } }`,
    // One of the two is down or copies for 8% of the time. A crash of the other then lasts its whole repair.
    truth: 0.08 * 0.01,
    seed: 5,
  },
  {
    name: 'a master of Sentinel crashes while its replica loads',
    text: `horizon: 100h
nodes: { db: { count: 2, ${failing('100h', '2h')} }, aux: { count: 3 } }
services: { s: { on: db, protocol: { redis-sentinel: { sentinels: aux, down-after: 2s, load: 1h } } } }`,
    // At least while both are down or load.
    truth: (3 / 102) ** 2,
    seed: 2,
    enough: 150,
  },
  {
    name: 'a master of Redis Cluster crashes while its replica loads',
    text: `horizon: 100h
nodes: { db: { count: 2, ${failing('100h', '2h')} }, m: { count: 2 }, r: { count: 2 } }
services: { s: { on: db, protocol: { redis-cluster: { other-masters: m, other-replicas: r, load: 1h } } } }`,
    truth: (3 / 102) ** 2,
    seed: 2,
    enough: 100,
  },
  {
    name: "Kafka's leader crashes while its controller is down",
    text: `horizon: 1000m
nodes: { db: { count: 3, ${failing('1000m', '50m')} }, c: { ${failing('1000m', '50m')} } }
services: { s: { on: db, protocol: { kafka: { acks: 1, controllers: q } } }, q: { on: c } }`,
    truth: (50 / 1050) * (25 / 1050),
    seed: 2,
  },
  {
    name: 'a disk stalls while another replica is down',
    text: `horizon: 100h
nodes: { db: { count: 3, ${failing('200h', '1h')}, disk: { stall-every: { exponential: 200h }, stall: 1h } } }
services: { s: { on: db, replication: { acks: 2 } } }
faults: { ${blip} }`,
    // There are three pairs of members, and each member is away for 1% of the time.
    truth: 3 * 0.01 ** 2,
    seed: 2,
  },
]

it.each(cases)('an outage that no trial had counts: $name', async ({ text, truth, seed, enough = 400 }) => {
  const targets = [truth / 3, 10 * truth].map(allowed => `availability(s) >= ${100 * (1 - allowed)}%`)
  const run = (trials: number) => runText(`${text}\nseed: ${seed}\nexpect: [${targets}]`, { trials })
  const few = await run(12)
  expect(few.services[0].unavailability.value).toBeLessThan(truth / 3)
  expect(few.services[0].unavailability.high).toBeGreaterThan(truth)
  expect(few.expectations[0].verdict).toBe('unknown')
  expect((await run(enough)).expectations.map(({ verdict }) => verdict)).toEqual(['fail', 'pass'])
})

it('a rare crash after which a probe kills every new container counts for half a trial', () => {
  const shareWith = (threshold: number) => {
    const probe = `startup-probe: { period: 5s, failure-threshold: ${threshold} }`
    const plan = compile(scenarioOf(pods(`start: 5m, failures: { bug: { mtbf: 200y } }, ${probe}`)))
    return causes.outages(plan, 0).reduce((sum, { label, share }) => sum + (label.includes('bug') ? share : 0), 0)
  }
  expect(shareWith(3)).toBeGreaterThan(0.5 / 200)
  expect(shareWith(100)).toBeLessThan(1e-6)
})
