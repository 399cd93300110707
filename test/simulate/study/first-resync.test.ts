import { expect, it } from 'vitest'
import { compile } from '../../../src/simulate/cluster/index.js'
import { boundUnseenOutages } from '../../../src/simulate/study/unseen/index.js'
import { scenarioOf } from '../../support/nested.js'
import { replicated } from '../../support/replicated.js'

function boundsOf(hours, { keys = 'acks: 2', start = 'steady', stale = 'allow' } = {}) {
  const host = `standby: { resync: 1h, stale: ${stale} }`
  const text = replicated(keys, [], { node: 'mtbf: 99h, mttr: 1h', host, horizon: `${hours}h`, top: `start: ${start}` })
  return boundUnseenOutages(compile(scenarioOf(text)), 0).flatMap(({ label, share }) =>
    label === 'resync' ? [share] : [],
  )
}

// Each member is down for 1% of the time, and copies for another 1%, of which a trial of h hours lacks (1 − e⁻ʰ) / h.
const lacking = hours => (1 - Math.exp(-hours)) / hours
const missing = hours => expect.closeTo((0.98 + 0.01 * lacking(hours)) ** 2 - 0.98 ** 2, 10)

// A thousandth of the whole share, 1 − 0.98², is reached at 495 hours.
it.each([
  [2, {}, [missing(2)]],
  [490, {}, [missing(490)]],
  [500, {}, []],
  [2, { start: 'new' }, []],
  [2, { keys: 'acks: 1' }, []],
])(
  'bounds the time in which a pair waits for a resync that trials of %i hours lack, with %j',
  (hours, keys, bounds) => {
    expect(boundsOf(hours, keys)).toEqual(bounds)
  },
)
