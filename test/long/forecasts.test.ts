import { it } from 'vitest'
import { holdAgainstReport } from '../simulate/study/support/forecasts.js'
import { shippedNames } from '../support/shipped.js'

// A few of its trials have no quorum for long, and candidates then make most of the events of the whole study.
const lumpy = 'two-zones-or-three'

it.each(shippedNames.filter(name => name !== lumpy))('a forecast tells the events of a study: %s', name => {
  holdAgainstReport(name, { width: false })
})
