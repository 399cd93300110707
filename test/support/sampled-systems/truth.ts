/** The measure of a system by the simulation of every request, in trials that no sampled run shares. */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileOf, textOf } from './generate.js'
import { study } from './study.js'

/** Two million requests without calls. A system may take up to twice as many for its least trials. */
const EVENTS = 8_000_000
/** Fewer trials give no usable interval. More than this cost more by their start than by their events. */
const TRIALS = { least: 8, most: 200 }

/** A target changes no trial of a full simulation, so any threshold serves. */
export const fullText = (system): string => textOf(fileOf(system, { traffic: 'full', seed: 'truth' }))

/** The trials that a share of those events allows; null if the system is too costly. */
export async function countFullTrials(nines, text: string, share = 1): Promise<number | null> {
  const pilot = await study(nines, text, EVENTS / 4, { trials: 1, trialsOnly: true })
  return pilot && Math.min(TRIALS.most, Math.max(TRIALS.least, Math.round((share * EVENTS) / pilot.events)))
}

/** The estimate with its 95% interval; null if the system is too costly, or has nothing to measure. */
export async function simulateTruth(nines, text: string) {
  const trials = await countFullTrials(nines, text)
  if (trials === null) return null
  const result = await study(nines, text, 4 * EVENTS, { trials, trialsOnly: true })
  const observed = result?.expectations[0].observed
  if (!observed) return null
  const { value, low, high } = observed
  return { value, low, high, trials, requests: result.workloads[0].requests }
}

/** The same, kept in a folder by the hash of the text. Empty it after a change of what is simulated. */
export async function storedTruth(nines, text: string, folder: string) {
  const path = join(folder, `${createHash('sha256').update(text).digest('hex').slice(0, 24)}.json`)
  if (!existsSync(path)) {
    const truth = await simulateTruth(nines, text)
    mkdirSync(folder, { recursive: true })
    writeFileSync(path, JSON.stringify(truth))
  }
  return JSON.parse(readFileSync(path, 'utf8'))
}
