/** Decides which metrics of which variants need importance sampling, and adds it to their evidence. */
import { sum } from '../../base/numerics/index.js'
import { FIRST_LOOK } from '../../base/statistics/decisions/index.js'
import { isAbout, type Note } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import {
  type BatchRunner,
  effortFor,
  forcedValueOf,
  intervalOn,
  rareShareOf,
  type SideRunResults,
  type StudyTrials,
  sideRunsKeyOf,
} from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import { doubtsOf } from './doubts.js'
import { estimateOf, trialsToSee } from './evidence.js'
import { roughnessOf } from './failed-requests.js'
import { some } from './notes.js'
import { selectionStateOf } from './selection-state.js'
import type { Tally } from './tally.js'

/** Side runs do not wait for the end of the trials if these would need more than this many. */
const MANY_TRIALS = 1000
/**
 * Shares of a metric that are due to events too rare for the trials. Above `MOST`, further trials are useless, and side
 * runs start at once. Above `SOME`, they start only where the trials leave something open.
 */
const MOST = 0.5
const SOME = 0.1
/**
 * The relative half-widths that side runs aim at: `COARSE` if so many variants share the work that each gets the least
 * part, and `FINE` for a second attempt where the first has left the question open.
 */
const COARSE = 0.1
const FINE = 0.01
/** So many variants get the work of a run each. More share that work, down to a least part. */
const FULL_WORK = 4
const LEAST_PART = 0.2

export const workShareOf = (variants: number): number => Math.max(LEAST_PART, Math.min(1, FULL_WORK / variants))

interface Wanted {
  readonly v: number
  readonly measure: Measure
}

/** All decisions rest on the scenarios and the trials so far, so that a comparison can be repeated. */
export class SideRuns {
  /** Whether an interrupt has kept side runs from ending. */
  isInterrupted = false
  readonly #design: ComparisonDesign
  readonly #batches: BatchRunner
  readonly #tallies: ReadonlyMap<number, Tally>
  readonly #stop: { readonly requested: boolean }
  readonly #onProgress: (name: string) => void
  /** By variant and key, the precision that was tried. */
  readonly #tried = new Map<string, number>()
  /** By variant and key, the side runs in use. */
  readonly #kept = new Map<string, SideRunResults>()
  /** By the reason, the variants whose side runs gave nothing. */
  readonly #refused = new Map<string, Set<string>>()

  constructor(
    design: ComparisonDesign,
    batches: BatchRunner,
    tallies: ReadonlyMap<number, Tally>,
    stop: { readonly requested: boolean },
    onProgress: (name: string) => void,
  ) {
    this.#design = design
    this.#batches = batches
    this.#tallies = tallies
    this.#stop = stop
    this.#onProgress = onProgress
  }

  /** Between two looks: for what further trials would hardly show. */
  async addEarly(): Promise<void> {
    await this.#add(this.#rare(this.#asked(), MOST, MANY_TRIALS))
    const rest = this.#rare(this.#asked(), SOME, MANY_TRIALS)
    const unseen = rest.length === 0 ? null : selectionStateOf(this.#design).unseen
    if (unseen !== null && trialsToSee(unseen) > MANY_TRIALS) await this.#add(rest)
  }

  /** After the last trial: for what is still open, and once more for what that leaves open. */
  async addLast(): Promise<void> {
    await this.addEarly()
    await this.#add(this.#rare(this.#open(), SOME))
    const { runs, question } = this.#design
    // More side runs reduce only their standard error. That is useless if the faults that they lack outweigh it.
    const mayNarrow = ({ v, measure }: Wanted): boolean => {
      const { forced } = runs[v].evidence(measure)
      return forced !== null && sum(forced.kinds.map(({ effect }) => Math.abs(effect))) < 2 * forced.standardError
    }
    if (question !== 'curve' && this.#tried.size > 0) await this.#add(this.#open().filter(mayNarrow), FINE)
  }

  /** The trials of a variant with the side runs that give a measure; null without trials. */
  studyOf(v: number, measure: Measure | null): StudyTrials | null {
    const study = this.#tallies.get(v)?.study
    return study === undefined ? null : { ...study, ...(measure && this.#kept.get(this.#idOf({ v, measure }) ?? '')) }
  }

  notes(): Note[] {
    const { runs } = this.#design
    const forced = runs.map(({ measures, evidence }) => measures.find(one => evidence(one).forced !== null))
    const names = runs.flatMap(({ name }, v) => (forced[v] === undefined ? [] : [name]))
    const what = forced.some(one => isAbout(one?.metric, 'durability')) ? 'losses' : 'outages'
    const whose = names.length === runs.length ? 'the trials' : `the trials of ${some(names)}`
    const used = `${whose} had too few ${what}, so figures come from runs with forced failures (importance sampling)`
    return [
      ...(names.length === 0 ? [] : [{ code: 'R508', message: used }]),
      ...[...this.#refused].map(([why, of]) => ({
        code: 'R509',
        message: `no importance sampling for ${some([...of])}: ${why}`,
      })),
    ].map(({ code, message }) => ({ code, severity: 'note', message }))
  }

  #asked(variants: readonly number[] = [...this.#design.runs.keys()]): Wanted[] {
    const { by, checks } = this.#design
    return variants.flatMap(v => [by, ...checks.map(({ expectation }) => expectation)].map(measure => ({ v, measure })))
  }

  #open(): Wanted[] {
    const { runs, by } = this.#design
    const { open, unjudged, unseen } = selectionStateOf(this.#design)
    const isBlind = (v: number): boolean => estimateOf(runs[v].evidence(by), 0.95) === null
    const isOpen = (v: number): boolean =>
      unseen !== null || open.includes(v) || unjudged.includes(v) || isBlind(v) || roughnessOf(runs[v].evidence(by)) > 1
    return this.#asked([...runs.keys()].filter(isOpen))
  }

  /**
   * Those without a formula or an attempt at side runs, in which rare events cause more than `share` of the metric.
   *
   * @param trials the number of trials for which events count as rare; by default those that the variant has
   */
  #rare(all: readonly Wanted[], share: number, trials?: number): Wanted[] {
    const { request } = this.#design.input
    // So few trials ask for a quick look.
    if ((request.trials ?? request.maxTrials ?? FIRST_LOOK) < FIRST_LOOK) return []
    return all.filter(({ v, measure }) => {
      const evidence = this.#design.runs[v].evidence(measure)
      if (evidence.exact !== null) return false
      const id = this.#idOf({ v, measure })
      if (id === null || this.#tried.has(id)) return false
      return rareShareOf(this.#batches.plans.of(v).plan, measure, trials ?? (evidence.trials || MANY_TRIALS)) > share
    })
  }

  #idOf({ v, measure }: Wanted): string | null {
    const key = sideRunsKeyOf(this.#batches.plans.of(v).plan, measure)
    return key === null ? null : `${v} ${key}`
  }

  async #add(all: readonly Wanted[], finer?: number): Promise<void> {
    const usual = effortFor(0)
    const workShare = workShareOf(new Set(all.map(({ v }) => v)).size)
    const effort = { ...usual, precision: finer ?? (workShare === LEAST_PART ? COARSE : usual.precision) }
    const { precision } = effort
    for (const wanted of all) {
      const id = this.#idOf(wanted)!
      if (this.isInterrupted || (this.#tried.get(id) ?? 1) <= precision) continue
      this.#tried.set(id, precision)
      const { name } = this.#design.runs[wanted.v]
      this.#onProgress(name)
      const { study } = this.#tallies.get(wanted.v)!
      const found = await this.#batches.force(wanted.v, study, wanted.measure, effort, { stop: this.#stop, workShare })
      this.isInterrupted = found === null
      if (found === null) return
      if (typeof found === 'string') this.#refused.set(found, (this.#refused.get(found) ?? new Set()).add(name))
      // Weights that turn out uneven in a larger sample were so in the smaller one too.
      this.#kept.set(id, typeof found === 'string' ? {} : found)
      this.#addToEvidence(wanted)
    }
  }

  /** For all metrics without a formula that the same side runs give. */
  #addToEvidence({ v, measure: asked }: Wanted): void {
    const { measures, evidence } = this.#design.runs[v]
    const study = (): StudyTrials => this.studyOf(v, asked)!
    for (const measure of measures) {
      if (evidence(measure).exact !== null || this.#idOf({ v, measure }) !== this.#idOf({ v, measure: asked })) continue
      const value = forcedValueOf(study(), measure)
      const interval = (level: number) => intervalOn(study(), measure, level)
      evidence(measure).forced = value && { ...value, kinds: doubtsOf(study(), measure)!.effects, interval }
    }
  }
}
