import { describe } from 'vitest'
import { holdAgainstReport } from '../simulate/study/support/forecasts.js'
import { everyNth } from '../support/effort.js'
import { shippedNames } from '../support/shipped.js'
import { itHolds } from './support/known-miss.js'
import { isAffordable } from './support/sizes.js'

const knownMisses = {
  'two-zones-or-three': {
    reason: 'a few trials have no quorum for long, and their elections make most events of the study',
    floor: () => holdAgainstReport('two-zones-or-three', { width: false, factor: 1.85 }),
  },
}

describe('a forecast tells the events of a study', () => {
  const others = shippedNames.filter(name => isAffordable(name) && !(name in knownMisses))
  for (const name of [...Object.keys(knownMisses), ...everyNth(3, others)])
    itHolds(name, knownMisses[name], () => holdAgainstReport(name, { width: false }))
})
