import { describe } from 'vitest'
import { holdAgainstReport } from '../simulate/study/support/forecasts.js'
import { shippedNames } from '../support/shipped.js'
import { itHolds } from './support/known-miss.js'
import { isAffordable } from './support/sizes.js'

const knownMisses: { readonly [name: string]: string | undefined } = {
  'two-zones-or-three': 'a few trials have no quorum for long, and their elections make most events of the study',
}

describe('a forecast tells the events of a study', () => {
  for (const name of shippedNames.filter(isAffordable))
    itHolds(name, knownMisses[name], () => holdAgainstReport(name, { width: false }))
})
