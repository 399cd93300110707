/** The keys of a service that is rented. */
import { say, words } from '../../base/diagnostics/index.js'
import { lifetime } from '../shape/distribution.js'
import { type KeyFields, maybe } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import { type KeyRule, needs } from '../shape/rule.js'
import { located } from '../shape/shape.js'
import { upPerDownOfProvider } from '../shape/up-time.js'

export const providerFields = {
  availability: maybe(
    located(upPerDownOfProvider),
    'makes it a provider: something that you rent, with this availability; with `100%` it never fails',
    {
      misspellings: ['sla', 'uptime'],
    },
  ),
  mttr: maybe(lifetime, 'mean length of the outages of a provider, or their distribution; 30m by default'),
} satisfies KeyFields

const memberKeys = ['on', 'of']

export const providerRule: KeyRule = {
  check(present, _tree, reading) {
    const entry = present.get('availability') ?? present.get('mttr')
    const members = memberKeys.find(key => present.has(key))
    if (entry === undefined) return
    if (members !== undefined) {
      report(
        reading,
        'S238',
        entry.keyPlace,
        say`${entry.key} describes a provider, which has no ${members}${inWhere(reading)}`,
        {
          help: [
            say`remove ${members} if you rent this service`,
            words('the failures of your own machines go under `nodes`, and a target goes under `expect`'),
          ],
        },
      )
    } else if (!present.has('availability')) {
      report(reading, 'S102', entry.keyPlace, say`${'mttr'} needs ${'availability'}${inWhere(reading)}`)
    }
  },
  schema: {
    not: { anyOf: memberKeys.map(key => ({ required: ['availability', key] })) },
    ...needs('mttr', ['availability']).schema,
  },
}
