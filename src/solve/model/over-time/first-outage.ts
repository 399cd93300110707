/** The time from all up and new to the first outage of a service. */

import { dependenciesOf, failsOver, hasLeader, needsAll, nodesByMember, preventionOf } from '../../../scenario/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import { type BoundedEstimate, exactly } from '../bounds.js'
import { isOfShock } from '../components/component.js'
import { componentsOf } from '../components/components.js'
import { approximationsOf } from '../dependent/approximations.js'
import { successionOf } from '../failover/succession.js'
import { omissionsOf } from '../left-out.js'
import type { Model } from '../model.js'
import { Structure } from '../structure/structure.js'
import { blocksOf } from './blocks.js'
import { isExposedTo } from './failover-causes.js'
import { failoverStreams } from './failover-lengths.js'
import { mayLackSuccessor, rateOfOtherFailovers, ratesOfFailovers } from './failover-rates.js'
import { type Answer, ofBlock, ofSingles } from './of-block.js'
import { OutageLengths, type Parts, singlesOf } from './outage-lengths.js'
import { anyOf, atRates, inSeries, meanTimeOf, type Range, SAME, tightest } from './reliability.js'

export interface OutagesAsked {
  readonly minLength: number
  readonly withFailovers: boolean
  /** The most states of one Markov chain. */
  readonly mostStates: number
}

/** Each gives the reason if there is no formula. */
export interface FirstOutage {
  /** Infinite if it never comes. */
  mean(): BoundedEstimate | string
  reliability(period: number): BoundedEstimate | string
}

export function firstOutageOf(model: Model, s: number, asked: OutagesAsked): FirstOutage {
  let answer: Answer | undefined
  const bounded = (find: (answer: Answer) => Range): BoundedEstimate | string => {
    // Components take such a time for endless, which holds only in the long run.
    const endless = model.components.find(({ meanUp, meanDown }) => meanUp === Infinity || meanDown === Infinity)
    if (endless !== undefined) return `a time of ${endless.label} has no mean; use \`nines run\``
    try {
      answer ??= answerTo(model, s, asked)
      const { low, value, high } = find(answer)
      if (low === high || high - low <= SAME * low) return exactly(value)
      return {
        observed: value,
        low,
        high: high < Infinity ? high : null,
        because: answer.because ?? 'errors of integration',
      }
    } catch (error) {
      if (error instanceof AnalysisLimitError) return 'the system is too large for its formula; use `nines run`'
      throw error
    }
  }
  return {
    mean: () =>
      bounded(({ mean, reliability }) =>
        mean === undefined ? meanTimeOf(reliability) : { low: mean, value: mean, high: mean },
      ),
    reliability: period => bounded(({ reliability }) => reliability(period)),
  }
}

export const hasFailovers = (model: Model, s: number): boolean =>
  model.needed(s).some(n => failsOver(model.scenario.services[n]))

const FAILOVERS = 'failovers'

function answerTo(model: Model, s: number, asked: OutagesAsked): Answer {
  const omitted = omissionsOf(model, s).filter(({ isOfFailovers }) => !isOfFailovers)
  const isLacking = omitted.length > 0 || isExposedTo(model, s, model.calendar)
  const answer = withFailovers(model, s, asked)
  return isLacking ? together([answer, { reliability: atRates(Infinity, 0, 0), because: 'omitted events' }]) : answer
}

function withFailovers(model: Model, s: number, asked: OutagesAsked): Answer {
  if (!hasFailovers(model, s)) return ofStructure(model, s, asked, null)
  const { minLength } = asked
  const leaders = firstLeaders(model, s)
  const anyOutage = (): Answer[] => (leaders === null ? [] : [ofAnyOutage(model, s, asked, leaders)])
  if (asked.withFailovers && minLength === 0 && leaders !== null) return anyOutage()[0]
  const rates = asked.withFailovers ? ratesOfFailovers(model, s, minLength) : { most: 0, usual: 0, least: 0 }
  // A leader that cannot be replaced is an outage that the structure function lacks.
  const most = mayLackSuccessor(model, s) ? Infinity : rates.most
  const structure = ofStructure(model, s, asked, null)
  if (most === 0) return structure
  const found = together([structure, { reliability: atRates(most, rates.usual, rates.least), because: FAILOVERS }])
  // Long outages come no sooner than any.
  const floors = anyOutage().map(({ reliability }) => (time: number) => ({ ...reliability(time), high: 1 }))
  return { ...found, reliability: tightest([found.reliability, ...floors]) }
}

/** The last that is uncertain names the reason. */
function together(all: readonly Answer[]): Answer {
  if (all.length === 1) return all[0]
  return {
    reliability: inSeries(all.map(one => one.reliability)),
    because: all.findLast(one => one.because !== null)?.because ?? null,
  }
}

/** For each service that serves at the start and has a leader, the place of that member. */
type Leaders = ReadonlyMap<number, number>

const MOST_CHOICES = 27

/** All choices that the first elections may make; null where the loss of these leaders is not the whole story. */
function firstLeaders(model: Model, s: number): Leaders[] | null {
  const { scenario, components } = model
  if (components.some(isOfShock)) return null
  const serving = new Set([s])
  let choices: Leaders[] = [new Map()]
  for (const n of serving) {
    const service = scenario.services[n]
    const { of = [], standby } = service
    for (const next of [...dependenciesOf(service, 'hard'), ...(standby ? [of[0]] : needsAll(service) ? of : [])])
      serving.add(next)
    if (standby === undefined && !hasLeader(service)) continue
    if (preventionOf(scenario, service) !== null) return null
    const { candidates, next } = standby ? { candidates: [0], next: 'first' } : successionOf(service)
    const possible = next === 'any' || next === 'unknown' ? candidates : candidates.slice(0, 1)
    choices = choices.flatMap(choice => possible.map(m => new Map([...choice, [n, m]])))
    if (choices.length > MOST_CHOICES) return null
  }
  return choices
}

/** Until the first outage no leader changes. So the first leaders are single points of failure. */
function ofAnyOutage(model: Model, s: number, asked: OutagesAsked, choices: readonly Leaders[]): Answer {
  const mostStates = Math.ceil(asked.mostStates / Math.sqrt(choices.length))
  const all = choices.map(leaders => ofStructure(model, s, { ...asked, minLength: 0, mostStates }, leaders))
  const because = all.find(one => one.because !== null)?.because ?? 'the first elections'
  const found = all.length === 1 ? all[0] : { reliability: anyOf(all.map(one => one.reliability)), because }
  const rate = rateOfOtherFailovers(model, s, 0)
  return rate === 0 ? found : together([found, { reliability: atRates(rate, 0, 0), because: FAILOVERS }])
}

function ofStructure(
  model: Model,
  s: number,
  { minLength, mostStates }: OutagesAsked,
  leaders: Leaders | null,
): Answer {
  const { scenario, components } = model

  // With given leaders, the loss of a leader is an outage too.
  const structure: Structure =
    leaders === null
      ? model.structure
      : new Structure(scenario, components, n => {
          const { members, of } = scenario.services[n]
          const m = leaders.get(n)
          return m === undefined
            ? []
            : [of === undefined ? structure.nodeDown(members[m]) : structure.totalOutage(of[m])]
        })
  const topOf = (within: Structure): number => within.onClock(within.serviceDown(s))
  const top = topOf(structure)
  const parts = withoutDependence(model)
  const topEvent = model.ask(top, { structure, components: parts.components })

  // The components that cause an outage alone, and those that do so only because their node leads.
  const singles = singlesOf(parts, topEvent)
  const usual =
    leaders === null
      ? singles
      : singlesOf(
          parts,
          model.ask(topOf(model.structure), { structure: model.structure, components: parts.components }),
        )
  const ofLeaders = new Set([...singles].filter(c => !usual.has(c)))

  const dormant = new Set(
    scenario.services.flatMap(({ dormancy }, n) =>
      dormancy === undefined
        ? []
        : nodesByMember(scenario.services, n)
            .slice(leaders?.has(n) ? 1 : 0)
            .flat(),
    ),
  )
  const lacksDependence = approximationsOf(model, topEvent)?.lacksEvents === true
  const question = { model: parts, lacksDependence, topEvent, singles, minLength, dormant, mostStates }

  // The other components fall into independent blocks. A shock ties them all together.
  const isKept = (c: number): boolean => c < components.length && !model.calendar.has(components[c].id)
  const split =
    topEvent.shocks === null
      ? blocksOf(parts, structure, top, { singles, ofLeaders }, minLength > 0)
      : {
          singles: [...singles],
          blocks: [
            {
              components: topEvent.components.filter(c => !singles.has(c)),
              isDependent: model.hasDependence,
              sharesWithLeader: false,
            },
          ],
        }
  const blocks = split.blocks.map(block => ({ ...block, components: block.components.filter(isKept) }))
  const own = split.singles.filter(isKept)

  // The reliabilities of independent blocks multiply. Short outages that overlap may add up to a long one.
  const all = [
    ...(own.length > 0 ? [ofSingles(question, own)] : []),
    ...blocks.filter(block => block.components.length > 0).map(block => ofBlock(question, block)),
  ]
  const joined =
    minLength === 0
      ? 0
      : rateOfJoined(
          model,
          s,
          new OutageLengths(parts, topEvent, topEvent.components.filter(isKept), singles),
          minLength,
        )
  return together([
    ...(joined > 0 ? [{ reliability: atRates(joined, 0, 0), because: 'outages that overlap' }] : []),
    ...all,
  ])
}

/** Bounds start from parts that neither wait nor are dormant, and chains know these things themselves. */
function withoutDependence(model: Model): Parts {
  const { scenario, layout, tuning, components, cache } = model
  if (!model.hasDependence) return model
  const plain = new Map(componentsOf(scenario, layout, tuning, cache).map(one => [one.id, one]))
  const own = components.map(one => (one.dependence === undefined ? one : { ...plain.get(one.id)!, set: one.set }))
  return { scenario, layout, tuning, components: own }
}

/** Longer chains of outages that overlap are bounded together. */
const MOST_JOINED = 16

/**
 * At most the rate of outages that are long enough only with others that they overlap, or with an election at their end.
 * With ν(x) as the rate of outages that last from x to below L = `minLength`, U as the unavailability and e as the election:
 *
 *     ν(L − e) + Σ (2 U)ⁿ⁻¹ ν(L / n)        for n = 2, 3, …
 */
function rateOfJoined(model: Model, s: number, lengths: OutageLengths, minLength: number): number {
  const long = lengths.rateOf(minLength)
  const beyond = (length: number): number => Math.max(0, lengths.rateOf(Math.max(0, length)) - long)
  const election = Math.max(0, ...failoverStreams(model, model.needed(s), false).map(({ most }) => most.length.mean))
  let rate = election === 0 ? 0 : beyond(minLength - election)
  // Among so many that reach the length together, one has its share of it. Each further one must meet another.
  const next = Math.min(1, 2 * lengths.share)
  let meets = 1
  for (let count = 2; count <= MOST_JOINED; count++) {
    meets *= next
    rate += meets * beyond(minLength / count)
  }
  // Any outage may begin a longer chain.
  return rate + meets * next * beyond(0)
}
