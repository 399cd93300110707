import { stringify } from 'yaml'
import { SeedTree } from '../../src/base/random/index.js'

/**
 * A small system that combines the keys of storage, failover, providers and the calendar, as data that a test can change.
 * `shop` needs `db`, which keeps its data on `disk`. Faults are frequent, so that few trials show their effects.
 */
export function generatedSystem(seed) {
  const stream = new SeedTree(`system ${seed}`).stream()
  const pick = (...all) => all[stream.below(all.length)]
  const maybe = value => pick({}, value)
  const standby = () => ({
    detector: { timeout: '30s' },
    promotion: pick('1m', '1m..10m'),
    ...maybe({ stale: 'refuse' }),
    ...maybe({ resync: '6h' }),
    ...pick({}, {}, { manual: '20m', fails: '30%' }),
  })
  const [count, layout] = pick(
    () => [pick(2, 3), { needs: 'any' }],
    () => [3, { needs: 'majority' }],
    () => [5, { needs: pick(3, 4) }],
    () => [6, { needs: 4 }],
    () => [6, { replicas: pick(2, 3), placement: 'fixed' }],
    () => [pick(2, 3), { standby: standby() }],
    () => [2, { standby: standby(), replication: { lag: '2s', writes: '5/s', ...maybe({ every: '1h' }) } }],
    () => [3, { standby: standby(), replication: { acks: 2, lag: '2s', writes: '5/s' } }],
  )()
  const disk = {
    count,
    mtbf: pick('200d', '1y'),
    mttr: pick('4d', { constant: '4d' }),
    effect: 'erase',
    aging: 'always',
    ...maybe({ unreadable: pick('10%', '47%', { size: '4TB', 'per-bit': 1e-14 }) }),
    ...maybe({ spread: 'zones' }),
    ...maybe({ failures: { reboot: { mtbf: '60d', mttr: '3h', aging: 'always' } } }),
  }
  return {
    horizon: '1y',
    zones: { z: { count: 3, ...maybe({ mtbf: '1y', mttr: '5h' }) } },
    nodes: { disk, web: { count: 2, mtbf: '50d', mttr: '1d', aging: 'always' } },
    services: {
      db: { on: 'disk', ...layout },
      pay: { availability: '99.9%', mttr: '2h' },
      shop: { on: 'web', 'depends-on': pick(['db'], ['db', 'pay']) },
    },
    faults: {
      ...maybe({
        release: {
          at: 'Tue 10:00',
          every: '1w',
          probability: '20%',
          for: '1h',
          errors: { service: 'shop', share: '50%' },
        },
      }),
      ...maybe({ patch: { at: 'Sun 02:00', every: '4w', for: '1h', crash: 'disk-1' } }),
      ...maybe({
        outage: { mtbf: '100d', hours: 'Mon-Fri 08:00-18:00', for: '2h', errors: { service: 'pay', share: '100%' } },
      }),
      ...pick(
        {},
        {},
        { dropped: { mtbf: '4y', for: '1h', erase: 'disk' } },
        { batch: { mtbf: '2y', for: '2d', erase: 'disk', hits: '30%' } },
      ),
    },
    expect: ['availability(shop) >= 50%', 'durability(db) >= 50%'],
  }
}

/** The file of a system after a change, which may edit its copy in place. */
export function changed(system, change = () => {}) {
  const copy = structuredClone(system)
  change(copy)
  return stringify(copy)
}
