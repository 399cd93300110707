import * as fc from 'fast-check'

// A property without a seed of its own would try other cases in every run.
fc.configureGlobal({ seed: 1 })
