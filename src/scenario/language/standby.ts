/** The keys of a standby that concern its machines and people. The others are settings of its protocol. */
import { words } from '../../base/diagnostics/index.js'
import { byForm, isScalarTree, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type FieldsOf, type KeyRefusal, maybe } from '../shape/object.js'
import { report } from '../shape/reading.js'
import { type KeyRule, needs } from '../shape/rule.js'
import { choice, share } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { crewKey } from './crews.js'

const dormancy = byForm<number>([
  { when: tree => !(tree.kind === 'scalar' && /^(cold|hot)$/.test(tree.text)), shape: share },
  { when: isScalarTree, shape: refine(choice(['cold', 'hot']), word => (word === 'cold' ? 0 : 1)) },
])

export const standbyFields = {
  dormancy: maybe(
    located(dormancy),
    'speed at which a waiting member ages: from `0%` or `cold` to `100%` or `hot`, the default',
    {
      misspellings: ['dormant', 'dormancy-factor', 'aging', 'ageing', 'wear'],
    },
  ),
  fails: maybe(located(share), 'share of failovers that fail and wait for a person; with `manual` alone, all', {
    misspellings: ['failure', 'failure-rate', 'failure-probability', 'failover-fails', 'switch-fails'],
  }),
  manual: maybe(located(time), 'time that a person needs for a failover, before the promotion', {
    misspellings: ['manual-failover', 'manual-time', 'by-hand', 'operator'],
  }),
  crew: crewKey('the crew that a manual failover waits for; by default a person begins at once'),
}

export type StandbyKeys = FieldsOf<typeof standbyFields>

function needsManual(key: string): KeyRule {
  return {
    check(present, _tree, reading) {
      const entry = present.get(key)
      if (entry === undefined || present.has('manual')) return
      report(reading, 'S102', entry.keyPlace, words(`\`${key}\` needs \`manual\`, the time that a person needs`), {
        help: [words(key === 'crew' ? 'add `manual: 30m`; a crew for repairs goes to the nodes' : 'add `manual: 30m`')],
      })
    },
    schema: needs(key, ['manual']).schema,
  }
}

export const standbyRules: readonly KeyRule[] = [needsManual('fails'), needsManual('crew')]

const refusal = (key: string, help: string): [string, KeyRefusal] => [
  key,
  { code: 'S101', why: words(`unknown key \`${key}\``), help: words(help) },
]

/** Terms of textbooks whose values do not fit the key that replaces them. */
export const standbyRefusals = Object.fromEntries([
  ...['hot', 'warm', 'cold', 'mode', 'type', 'kind'].map(key =>
    refusal(
      key,
      'write `dormancy: 0%` for cold standby, or a share such as `dormancy: 30%` for warm; hot is the default',
    ),
  ),
  ...['coverage', 'success', 'switch'].map(key =>
    refusal(key, 'write the share of failovers that fail: a coverage of 95% is `fails: 5%`, with `manual: 30m`'),
  ),
  ...['automatic', 'failover'].map(key =>
    refusal(
      key,
      'failovers are automatic by default, and `promotion: 60s` is the time to promote the standby; `manual: 30m` leaves them to a person',
    ),
  ),
])
