import { words } from '../../base/diagnostics/index.js'
import { time } from '../shape/distribution.js'
import { type KeyRefusal, maybe, object, preset, required } from '../shape/object.js'
import { positiveDuration, rate, share } from '../shape/scalar.js'
import { located } from '../shape/shape.js'

const isResult = (key: string, instead: string): KeyRefusal => ({
  code: 'S101',
  why: words(`unknown key \`${key}\``),
  help: words(`the ${key.toUpperCase()} is a result: write \`${instead}\`, and a target under \`expect\``),
})

export const backup = object(
  {
    every: required(positiveDuration, 'time between two copies', { misspellings: ['interval', 'period', 'schedule'] }),
    restore: required(located(time), 'time to restore one, once enough members are back', {
      misspellings: ['restore-time', 'recovery', 'mttr'],
    }),
    fails: preset(located(share), 0, 'share of copies that turn out to be useless; the one before is tried next'),
    writes: maybe(located(rate), 'rate of writes, unless `replication` has one; by default that of the workloads', {
      misspellings: ['rate', 'write-rate'],
    }),
  },
  [],
  { rpo: isResult('rpo', 'every'), rto: isResult('rto', 'restore') },
)
