import { expect, it } from 'vitest'
import { trialsOf } from '../../../algorithms/protocols/support/presets.js'
import { costly } from '../../../support/costly.js'
import { longWaits } from '../support/long-waits.js'

costly.each(longWaits)('ten times the wait costs at most twice the events: %s', (name, setup) => {
  const [short, long] = [3600, 36_000].map(length => trialsOf({ ...setup(length), horizon: '2d' }, 2))
  const events = trials => trials.reduce((sum, one) => sum + one.events, 0)
  expect(events(long)).toBeLessThan(2 * events(short))
  // A timer that was skipped over would end the outage only with the repair. VSR without disks never recovers.
  if (!name.startsWith('vsr')) expect(long[0].services[0].downtime / 1e6).toBeLessThan(36_000 + 120)
})

it('heartbeats that write to the disk are skipped, also if they began with the checks', () => {
  const [ordered, newest] = ['', 'elect: newest'].map(rule => {
    const setup = { protocol: `{ standby: { ${rule} } }`, faults: ['at: 2m, for: 1m, crash: [db-1, db-2, db-3]'] }
    return trialsOf({ ...setup, horizon: '1d' }, 1)[0].events
  })
  expect(newest).toBeLessThan(10 * ordered)
})
