/** Compares the sampled difference between a system and a worse design of it with that of their full simulations. */
import { diceOf } from '../whole-language/dice.js'
import { agree, thresholdsOf } from './compare.js'
import { fileOf, textOf } from './generate.js'
import { errorOf, load } from './study.js'
import { countFullTrials } from './truth.js'
import { percent } from './units.js'

const A_MINUTE = 60e6

const scaled = (factor: number) => value =>
  typeof value === 'string'
    ? value.replace(/^[\d.]+/, digits => `${Number((factor * Number(digits)).toPrecision(4))}`)
    : value

const fewer = (count: number): number => Math.max(1, Math.floor(0.75 * count))

/** By key. The first three change no trial, and the others only the trials, so that strata may cancel. */
const CHANGES = {
  timeout: scaled(0.7),
  retries: () => 0,
  concurrency: fewer,
  mttr: scaled(2),
  mtbf: scaled(0.5),
  promotion: scaled(3),
}

/** A full simulation cannot tell the effect of other keys on these kinds from zero. */
const KEYS_OF_KIND = {
  'longest faults': ['timeout'],
  failovers: ['mtbf', 'promotion'],
  'long horizons': ['mtbf', 'mttr', 'promotion'],
  bursts: ['concurrency'],
}

function changing(value, key: string) {
  if (Array.isArray(value)) return value.map(one => changing(one, key))
  if (typeof value !== 'object' || value === null) return value
  // The timeout of a detector belongs to the cluster.
  const entries = Object.entries(value).map(([name, inner]) => [
    name,
    name === key ? CHANGES[key](inner) : name === 'detector' ? inner : changing(inner, key),
  ])
  return Object.fromEntries(entries)
}

/** The system with one key changed wherever it has it; null if it has none of them. */
function worsen(system) {
  const all = (KEYS_OF_KIND[system.kind] ?? Object.keys(CHANGES)).map(key => ({
    ...system,
    key,
    file: changing(system.file, key),
  }))
  const different = all.filter(({ file }) => textOf(file) !== textOf(system.file))
  return different.length === 0 ? null : diceOf('pairs of systems', system.seed).pick(...different)
}

function limitOnDifference({ measure }, allowed: number): string {
  const [, metric, op] = /^(.*) ([<>]=) /.exec(measure.target(0))
  const amount = measure.name === 'latency' ? `${Math.round(allowed)}us` : percent(allowed)
  return `difference(${metric}) ${op} ${op === '>=' ? '-' : ''}${amount}`
}

async function findDifference(nines, pair, keys, allowed: number, options = {}) {
  const files = pair.map((one, i) => ({ ...fileOf(one, keys), name: ['before', 'after'][i] }))
  const expect = [limitOnDifference(pair[0], allowed)]
  const result = await nines.compareFiles(files, { reference: 'before', expect, workers: 1, ...options })
  return result.expectations[0]
}

/** Its result has the shape of that of `compareSystem`. */
export async function comparePair(nines, system) {
  const skipped = (outcome: string, why: string) => ({ system, outcome, why, runs: [] })
  const worse = worsen(system)
  if (worse === null) return skipped('no truth', 'it has no key to change')
  const pair = [system, worse]
  const refusal = pair.map(one => errorOf(nines, textOf(fileOf(one, system.sampled)))).find(Boolean)
  if (refusal) return skipped('refused', refusal)
  if (system.measure.name === 'minutes' && load(nines, textOf(fileOf(system, {}))).scenario.horizon < A_MINUTE)
    return skipped('no truth', 'a trial has no whole minute')
  const ofFull = { traffic: 'full', seed: 'truth' }
  const trials = await countFullTrials(nines, textOf(fileOf(worse, ofFull)), 1 / 2)
  const truth = trials === null ? null : (await findDifference(nines, pair, ofFull, 0, { trials })).observed
  if (!(truth?.low > 0 && truth.high < system.measure.limit))
    return skipped('no truth', `the full simulation cannot tell the effect of \`${worse.key}\` from zero`)
  const runs = []
  for (const [target, allowed] of Object.entries(thresholdsOf(truth))) {
    if (allowed >= system.measure.limit) continue
    const keys = { ...system.sampled, seed: `${target} ${system.seed}` }
    const { verdict, observed } = await findDifference(nines, pair, keys, allowed)
    const text = `# ${worse.key} changes\n${textOf(fileOf(worse, keys))}`
    runs.push({ target, allowed, text, verdict, observed, ...(observed && { holds: agree(observed, truth) }) })
  }
  return { system, outcome: 'compared', truth, runs }
}
