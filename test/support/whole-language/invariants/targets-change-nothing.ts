import { load } from '../subject.js'
import { firstDifference } from './differences.js'

/** Targets that need more to be measured than downtime. The product says which of them apply to the file. */
function otherTargets(file): string[] {
  const ofService = name => [`lost-writes(${name}) <= 1`, `stale-reads(${name}) <= 1%`]
  const ofWorkload = name => [`stale-reads(${name}) <= 1%`, `latency(${name}, p50) <= 1s`]
  const stores = Object.keys(file.services).filter(name =>
    ['protocol', 'standby', 'replication'].some(key => key in file.services[name]),
  )
  const candidates = [...stores.flatMap(ofService), ...Object.keys(file.workload ?? {}).flatMap(ofWorkload)]
  const applicable = candidates.filter(target => load({ ...file, expect: [target] }).scenario !== null)
  return [...applicable, `outages(${Object.keys(file.services)[0]}) <= 1`]
}

/** The same trial has the same figures without the targets, and with other ones. */
export function targetsChangeNothing(subject) {
  const { expect: _, ...bare } = subject.file
  const withOwn = subject.firstTrial().figures
  const withNone = subject.trialOf(bare).figures
  const expect = otherTargets(bare)
  const withOthers = subject.trialOf({ ...bare, expect }).figures
  return [
    ...firstDifference(withNone, withOwn).map(difference => `with the targets of the file, ${difference}`),
    ...firstDifference(withNone, withOthers).map(difference => `with ${expect.join(', ')}: ${difference}`),
  ]
}
