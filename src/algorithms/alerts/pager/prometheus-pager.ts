import { DAY } from '../../../base/units/index.js'
import { type AlertState, advanceAlert } from '../alert-state.js'
import { type BoundAlert, bindRules } from '../bind-rules.js'
import type { PromRule } from '../expression.js'
import type { Series } from '../series.js'
import { type AlertGroup, emptyGroup, flushGroup, setFiring } from './alert-group.js'
import type { PagerConfig, PagerOffsets, ScrapedSeries } from './config.js'
import { addChange, forgetBefore, type History, healthyHistory } from './history.js'
import { Scraper } from './scraper.js'
import { readsAfresh } from './usable-alerts.js'

/** JSON-safe. Its times are those of the caller plus `shift`, so that rules are due at multiples of their interval. */
export interface PagerState {
  readonly shift: number
  readonly scrapeOffset: number
  /** That of the requests, and then that of each target. */
  readonly histories: History[]
  /** For each alerting rule: its alerts, and its next evaluation that can change them. */
  readonly rules: { active: AlertState; due: number | null }[]
  readonly group: AlertGroup
  evaluatedAt: number
}

/** `rule` counts the alerting rules. A page names the one that has fired for longest among the new ones. */
export interface PagerEvent {
  readonly kind: 'pending' | 'firing' | 'resolved' | 'page'
  readonly rule: number
}

/** The healthy time before time 0. It is longer than any rule may look back. */
const HEALTHY_PAST = 420 * DAY

const historyOf = ({ of }: ScrapedSeries): number => (typeof of === 'number' ? 1 + of : 0)

export function firstPagerState({ series, rules }: PagerConfig, offsets: PagerOffsets): PagerState {
  const shift = HEALTHY_PAST - offsets.evaluation
  return {
    shift,
    scrapeOffset: offsets.scrape + shift,
    histories: Array.from({ length: 1 + Math.max(0, ...series.map(historyOf)) }, healthyHistory),
    rules: rules.filter(({ kind }) => kind === 'alert').map(() => ({ active: [], due: null })),
    group: emptyGroup(),
    evaluatedAt: -1,
  }
}

interface Watching {
  readonly alert: BoundAlert
  readonly histories: ReadonlySet<number>
  readonly isAfresh: boolean
}

const parts = new WeakMap<PagerConfig, readonly { readonly rules: PromRule[]; readonly isAfresh: boolean }[]>()

/** Each alert is bound alone. Results that another had computed would hide from the scraper what they depend on. */
function partsOfConfig(config: PagerConfig) {
  const partOf = (alert: PromRule) => {
    const rules = config.rules.filter(other => other === alert || other.kind === 'record')
    return { rules, isAfresh: readsAfresh(rules, alert, config.evaluationInterval) }
  }
  if (!parts.has(config)) parts.set(config, config.rules.filter(({ kind }) => kind === 'alert').map(partOf))
  return parts.get(config)!
}

/** Evaluates rules and sends pages as Prometheus and Alertmanager do, but skips evaluations that can change nothing. */
export class PrometheusPager {
  readonly #config: PagerConfig
  readonly #state: PagerState
  readonly #scraper: Scraper
  readonly #rules: readonly Watching[]
  readonly #series: readonly Series[]
  readonly #memory: number

  /** The rules of `config` must be those that `usableAlerts` accepts. */
  constructor(config: PagerConfig, state: PagerState) {
    this.#config = config
    this.#state = state
    this.#scraper = new Scraper(config, state.scrapeOffset)
    const series = config.series.map(one => this.#scraper.seriesOf(one, state.histories[historyOf(one)]))
    this.#series = series
    this.#rules = partsOfConfig(config).map(({ rules, isAfresh }) => {
      const [alert] = bindRules(rules, series, config.evaluationInterval).alerts
      return { alert, isAfresh, histories: new Set(alert.reads.map(i => historyOf(config.series[i]))) }
    })
    this.#memory = Math.max(...this.#rules.map(({ alert }) => alert.lookBack)) + config.scrapeInterval
  }

  setFailingShare(share: number, now: number): void {
    this.#change(0, share, share === 1 && this.#config.counters === 'inside', now)
  }

  setTarget(target: number, isUp: boolean, now: number): void {
    this.#change(1 + target, Number(!isUp), false, now)
  }

  /** When `advance` must be called; infinite if nothing happens unless the service changes. */
  get next(): number {
    const { rules, group, shift } = this.#state
    let next = group.due ?? Infinity
    for (const { due } of rules) if (due !== null && due < next) next = due
    return next - shift
  }

  /** A rule that has paged and still fires, or -1. Alertmanager sends no second page for it. */
  get paging(): number {
    const { firing, notified } = this.#state.group
    const alert = firing.find(one => notified.includes(one))
    return alert === undefined ? -1 : alert % this.#rules.length
  }

  /** The scraped series, in the caller's time. */
  get series(): Pick<Series, 'labels' | 'latest'>[] {
    return this.#series.map(({ labels, latest }) => ({ labels, latest: now => latest(now + this.#state.shift) }))
  }

  /** The alerting rules, each with a function for its present alerts. */
  get alerts(): (Pick<BoundAlert, 'rule' | 'interval' | 'instances'> & { active(): AlertState })[] {
    return this.#rules.map(({ alert }, r) => ({ ...alert, active: () => this.#state.rules[r].active }))
  }

  get offsets(): PagerOffsets {
    const { scrapeOffset, shift } = this.#state
    return { scrape: scrapeOffset - shift, evaluation: -shift }
  }

  /** Evaluates the rules that are due, and then lets Alertmanager act. */
  advance(now: number): PagerEvent[] {
    const { rules, group, shift } = this.#state
    const time = now + shift
    const events: PagerEvent[] = []
    for (let rule = 0; rule < rules.length; rule++) if (rules[rule].due === time) this.#evaluate(rule, time, events)
    if (group.due !== time) return events
    const [first] = flushGroup(group, time)
    return first === undefined ? events : [...events, { kind: 'page', rule: first % rules.length }]
  }

  #change(index: number, share: number, isSilent: boolean, now: number): void {
    const { histories, rules, shift, evaluatedAt } = this.#state
    // What an evaluation has read must not change afterwards.
    const time = Math.max(now + shift, evaluatedAt + 1)
    addChange(histories[index], time, share, isSilent)
    forgetBefore(histories[index], time - this.#memory)
    for (const [r, { alert, histories: read }] of this.#rules.entries())
      if (read.has(index)) rules[r].due = Math.min(rules[r].due ?? Infinity, firstFrom(time, alert.interval))
  }

  #evaluate(rule: number, time: number, events: PagerEvent[]): void {
    const { alert, histories, isAfresh } = this.#rules[rule]
    const own = this.#state.rules[rule]
    const before = own.active
    this.#scraper.unchangedFor = Infinity
    own.active = advanceAlert(alert, before, time)
    this.#state.evaluatedAt = time
    this.#announce(rule, before, time, events)
    let until = isAfresh ? time + this.#scraper.unchangedFor : this.#isSettled(histories, alert, time) ? Infinity : time
    for (const { activeAt, firedAt, keptSince } of own.active) {
      if (firedAt === null) until = Math.min(until, activeAt + alert.rule.for)
      else if (keptSince !== null) until = Math.min(until, keptSince + alert.rule.keepFiringFor)
    }
    own.due = until === Infinity ? null : firstFrom(Math.max(until, time + 1), alert.interval)
  }

  /** Whether the last change has left all windows. */
  #isSettled(histories: ReadonlySet<number>, { lookBack }: BoundAlert, time: number): boolean {
    const oldest = time - lookBack - this.#config.scrapeInterval
    for (const index of histories) if (this.#state.histories[index].at(-1)!.at > oldest) return false
    return true
  }

  #announce(rule: number, before: AlertState, time: number, events: PagerEvent[]): void {
    const { rules, group } = this.#state
    const { active } = rules[rule]
    const tell = (instance: number, fires: boolean): void => {
      setFiring(group, this.#config, instance * rules.length + rule, fires, time)
      events.push({ kind: fires ? 'firing' : 'resolved', rule })
    }
    for (const { instance, activeAt, firedAt } of active) {
      if (firedAt === time) tell(instance, true)
      else if (activeAt === time) events.push({ kind: 'pending', rule })
    }
    for (const { instance, firedAt } of before)
      if (firedAt !== null && !active.some(one => one.instance === instance)) tell(instance, false)
  }
}

const firstFrom = (time: number, interval: number): number => Math.ceil(time / interval) * interval
