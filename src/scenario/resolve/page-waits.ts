/** Resolves `detect: NAME`, and works out how long each such failure takes to page by itself. */

import { selectorsOf } from '../../algorithms/alerts/index.js'
import { timeToPage } from '../../algorithms/alerts/pager/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import { constant, empirical } from '../../base/distributions/index.js'
import { LONGEST_DURATION } from '../../base/units/index.js'
import { type FailureAlone, failuresAlone } from '../faults/failure-alone.js'
import { lengthOfRepair } from '../faults/fault-kinds.js'
import type { RepairBody } from '../language/failures.js'
import type { PagerEntry } from '../language/pagers.js'
import type { Pager, PageWait } from '../monitoring/pagers.js'
import { longestIntervalOf, scrapeTargetsOf, withModes } from '../monitoring/paging.js'
import type { FailureMode, FaultEffect, Repair, Scenario } from '../scenario.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import { reportUnknownName } from './context.js'
import { resolvePager } from './pagers.js'

/** The times at which a failure is tried, between two scrapes and between two evaluations. */
const TRIES = 8
/** A page that takes more evaluations is tried once, because their times hardly matter to it. */
const MANY_EVALUATIONS = 500

/** The delays of the page; null if it may not come. */
function delaysOf({ config, offsets }: Pager, failure: Parameters<typeof timeToPage>[2]): number[] | null {
  const scrape = config.scrapeInterval
  const evaluation = longestIntervalOf(config)
  const delays: number[] = []
  for (let i = 0; i < TRIES; i++) {
    const early = Math.round(((i + 0.5) / TRIES) * Math.max(scrape, evaluation))
    // Free offsets lie on a lattice, which covers their pairs evenly.
    const free = Math.round(((((3 * i) % TRIES) + 0.5) / TRIES) * Math.min(scrape, evaluation))
    const apart =
      offsets.scrape === undefined || offsets.evaluation === undefined ? null : offsets.scrape - offsets.evaluation
    const [ofScrape, ofEvaluation] = scrape > evaluation ? [early, free] : [free, early]
    const tried =
      apart === null ? { scrape: ofScrape, evaluation: ofEvaluation } : { scrape: early + apart, evaluation: early }
    const delay = timeToPage(config, tried, failure)
    if (delay === null) return null
    if (delay > MANY_EVALUATIONS * evaluation) return [delay, delay + scrape + evaluation]
    delays.push(delay)
  }
  return delays
}

type KnownDelays = Map<string, number[] | null>

/** `--what-matters` reads thousands of variants of a file, in which most failures and all rules are the same. */
const recentDelays = new Map<string, KnownDelays>()
const MOST_PAGERS = 8
const MOST_DELAYS = 10_000

function delaysKnownFor({ config, offsets }: Pager): KnownDelays {
  // JSON has no infinite numbers.
  const key = JSON.stringify([config, offsets], (_, value) => (typeof value === 'number' ? `${value}` : value))
  const known = recentDelays.get(key)
  if (known !== undefined && known.size < MOST_DELAYS) return known
  if (recentDelays.size >= MOST_PAGERS) recentDelays.clear()
  return recentDelays.set(key, new Map()).get(key)!
}

/** Returns the delays of failures for one pager. Rules that name no instance treat all members alike. */
function cachedDelays(scenario: Scenario, pager: Pager): (failure: FailureAlone) => number[] | null {
  const { kind, indices } = scrapeTargetsOf(scenario.services[pager.service], pager.service)
  const { rules, series } = pager.config
  const targets = new Map(series.flatMap(({ of }) => (typeof of === 'number' ? [[indices[of], of] as const] : [])))
  const matchers = rules.flatMap(({ expression }) => selectorsOf(expression)).flatMap(one => one.matchers)
  const isSymmetric = matchers.every(({ label }) => label !== 'instance')
  const known = delaysKnownFor(pager)
  return ({ share, nodes, services }) => {
    const down = (kind === 'node' ? nodes : services).flatMap(one => targets.get(one) ?? [])
    const key = `${share} ${isSymmetric ? down.length : down}`
    if (!known.has(key)) known.set(key, delaysOf(pager, { share, down }))
    return known.get(key)!
  }
}

/** The scenario with its pagers, and with the repairs that wait for them. */
export function withPagers(scenario: Scenario, entries: readonly Named<PagerEntry>[], reading: Reading): Scenario {
  const pagers = entries.flatMap(entry => resolvePager(entry, scenario, reading) ?? [])
  const waits = ({ failures }: Part): boolean => failures.some(({ repair }) => waitsForPage(repair))
  const { nodes, domains, faults } = scenario
  const isUsed = nodes.some(waits) || domains.some(waits) || faults.some(({ repair }) => waitsForPage(repair))
  if (pagers.length < entries.length || (pagers.length === 0 && !isUsed)) return scenario
  const delays = pagers.map(pager => cachedDelays(scenario, pager))
  const alone = pagers.map(({ service }) => failuresAlone(scenario, service))
  const waiting = (body: RepairBody, effects: readonly FaultEffect[], isShock: boolean): Waiting => {
    const { pager: ref, ...repair } = body
    const p = pagers.findIndex(({ id }) => id === ref!.value)
    if (p < 0) {
      reportNoPager(ref!, scenario, pagers, reading)
      return { repair }
    }
    const failures = effects.flatMap(effect => alone[p](effect, isShock))
    const found = [...new Set(failures.map(delays[p]))]
    const isExact = failures.every(failure => failure.isExact)
    const isOutage = failures.every(({ share }) => share > 0)
    if (found.length === 0 || found.includes(null)) {
      const silent = failures.find(failure => failure.isExact && delays[p](failure) === null)
      if (silent !== undefined) warnOfSilence(ref!, silent, reading)
      return {
        repair: { ...repair, detect: constant(LONGEST_DURATION) },
        page: { pager: p, least: 0, most: null, isOutage },
      }
    }
    const all = found.flatMap(some => some!).sort((a, b) => a - b)
    const margin = Math.ceil((pagers[p].config.scrapeInterval + all.at(-1)! - all[0]) / 4)
    const page = { pager: p, least: isExact ? Math.max(0, all[0] - margin) : 0, most: all.at(-1)! + margin, isOutage }
    return { repair: { ...repair, detect: empirical(all) }, page }
  }
  const ofParts = <P extends Part>(
    parts: readonly P[],
    effectOf: (mode: FailureMode, i: number) => FaultEffect,
  ): P[] => {
    const effects = new Map<RepairBody, FaultEffect[]>()
    for (const [i, { failures }] of parts.entries()) {
      for (const mode of failures.filter(({ repair }) => waitsForPage(repair))) {
        if (!effects.has(mode.repair)) effects.set(mode.repair, [])
        effects.get(mode.repair)!.push(effectOf(mode, i))
      }
    }
    const resolved = new Map([...effects].map(([body, all]) => [body, waiting(body, all, false)]))
    return withModes(parts, mode => ({ ...mode, ...resolved.get(mode.repair) }))
  }
  return {
    ...scenario,
    ...(pagers.length > 0 && { pagers }),
    domains: ofParts(scenario.domains, ({ effect }, domain) => ({
      kind: effect === 'network' ? effect : 'power',
      domain,
    })),
    nodes: ofParts(scenario.nodes, ({ effect, factor }, n) => ({ kind: effect, nodes: [n], factor }) as FaultEffect),
    faults: scenario.faults.map(fault => {
      if (fault.repair === undefined || !waitsForPage(fault.repair)) return fault
      const found = waiting(fault.repair, [fault.effect], fault.hits !== undefined)
      return { ...fault, ...found, duration: lengthOfRepair(found.repair) }
    }),
  }
}

type Part = { readonly failures: readonly FailureMode[] }
type Waiting = { readonly repair: Repair; readonly page?: PageWait }

const waitsForPage = (repair?: RepairBody): boolean => repair?.pager !== undefined

function reportNoPager(ref: Reference, { detectors }: Scenario, pagers: readonly Pager[], reading: Reading): void {
  const isGroup = detectors.some(({ id }) => id === ref.value)
  const ids = pagers.map(({ id }) => id)
  if (pagers.length > 0 && !isGroup) return reportUnknownName(reading, 'detector with alert rules', ref, ids)
  const message = isGroup
    ? say`${ref.value} has heartbeats and no alert rules, so it sends no page`
    : say`${ref.value} is neither a time nor a detector`
  report(reading, 'S278', ref.place, message, {
    help: [say`write a time such as ${'5m'}, or the name of a detector with ${'service'} and ${'prometheus'}`],
  })
}

function warnOfSilence(ref: Reference, { share, nodes }: FailureAlone, reading: Reading): void {
  const help = [
    words('its repair waits until something else pages, or to the end of the trial'),
    share === 0 && nodes.length > 0
      ? say`no request fails, so only a rule such as ${'up == 0'} can page for it`
      : say`add a rule that does, or write the time after which a person notices: ${'detect: 4h'}`,
  ]
  report(reading, 'S363', ref.place, say`no rule of ${ref.value} pages for this failure`, { help }, 'warning')
}
