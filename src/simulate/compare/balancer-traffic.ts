import { formatDuration, grouped, MINUTE, SECOND } from '../../base/units/index.js'
import { isAbout, type Note } from '../../results/index.js'
import { hashesKeys, type Measure, type Scenario, sampledTraffic, unsampled } from '../../scenario/index.js'
import { pathOf } from './changes.js'
import { CannotCompare, type ComparisonInput } from './request.js'
import type { Variant } from './variants.js'

/** Above this many requests in a trial, twenty trials of each policy take minutes. */
const MOST_UNSAMPLED = 1_000_000
/** Above this many they take hours. */
const MOST_SIMULATED = 20_000_000
/** A trial of this many requests shows a p99 and the load of each member. */
const ENOUGH_REQUESTS = 25_000

const rateOf = ({ workloads }: Scenario): number =>
  workloads.reduce((all, { rate, caller }) => all + (caller === undefined ? rate : 0), 0)

/** A round horizon with enough requests to compare balancers. */
export function shortHorizon(scenario: Scenario): number {
  const length = (ENOUGH_REQUESTS / rateOf(scenario)) * SECOND
  const step = length > MINUTE ? MINUTE : SECOND
  return Math.min(scenario.horizon, Math.ceil(length / step) * step)
}

/**
 * A file that was written for availability has a horizon of months. `--balancers` samples its requests, unless the
 * user has chosen how they are simulated. Returns the note that says so, or null if nothing is to change.
 *
 * @throws CannotCompare if there are too many requests and they cannot be sampled
 */
export function samplingNote(
  { request, files }: ComparisonInput,
  variants: readonly Variant[],
  asked: readonly Measure[],
): Note | null {
  const [{ scenario }] = variants
  const isChosen = request.traffic !== undefined || files[0].original.tree.entries.some(({ key }) => key === 'traffic')
  const requests = Math.max(...variants.map(one => (rateOf(one.scenario) * one.scenario.horizon) / SECOND))
  if (request.balancers === undefined || isChosen || requests <= MOST_UNSAMPLED) return null
  const many = `a trial has ${grouped(Number(requests.toPrecision(2)))} requests`
  const short = formatDuration(shortHorizon(scenario))
  const obstacle = asked.some(({ metric }) => isAbout(metric, 'balance'))
    ? 'a sample has no imbalance'
    : variants.flatMap(one => unsampled(one.scenario))[0]?.why
  if (obstacle === undefined) {
    const message = `${many}, so a sample of them is simulated; the imbalance is that of the first ${short}`
    return { code: 'R446', severity: 'note', message }
  }
  if (requests <= MOST_SIMULATED) return null
  throw new CannotCompare(`${many}, and they cannot be sampled: ${obstacle}`, `add --vary horizon=${short}`)
}

/** Stored comparisons have `byShare` in the digests of their variants. */
export const withSampling = (variant: Variant): Variant => ({
  ...variant,
  scenario: { ...variant.scenario, traffic: { ...sampledTraffic(variant.scenario), byShare: true } },
})

/** Says where a policy hashes keys that are all different, so that it shows neither its benefit nor its hot spots. */
export function notesOnKeys(variants: readonly Variant[], { subject }: Measure): Note[] {
  const keyless = variants.filter(({ scenario }) => {
    const load = scenario.workloads.find(({ id, caller }) => id === subject && caller === undefined)
    if (load === undefined || (load.keys ?? load.connections) !== undefined) return false
    return !(load.arrivals?.kind === 'replay' && load.arrivals.keys !== null) && pathOf(scenario, load).some(hashesKeys)
  })
  if (keyless.length === 0) return []
  const who = keyless.length === 1 ? keyless[0].name : 'hashing'
  const message = `${who} gets a random key with each request; for popular keys, give ${subject} \`keys: { zipf: { keys: 10000 } }\``
  return [{ code: 'R447', severity: 'note', message }]
}
