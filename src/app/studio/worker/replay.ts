import type { Stretch, Timeline } from '../../../results/index.js'
import { type EmbeddedScenario, html, timelineFigure } from '../../../results/report/html/index.js'
import { counted } from '../../../results/report/index.js'
import { systemTemplates } from '../../../results/report/system/index.js'
import { duration, type Markup } from '../../../results/report/timeline/index.js'
import { isProtocol, type Scenario } from '../../../scenario/index.js'
import type { PathSetting } from '../../../scenario/variants/index.js'
import {
  outagesOfTrial,
  recordTimeline,
  type TimelineOptions,
  type TrialOutages,
  variationIn,
} from '../../../simulate/study/index.js'
import { systemOf } from '../../library/system/index.js'
import { readChanged } from './reading.js'

/** A trial of a page's scenario. */
export interface Trial extends Pick<Timeline, 'service' | 'trial'> {
  readonly carried: EmbeddedScenario
  readonly change?: PathSetting
}

function optionsOf({ carried: { file, study }, service, trial }: Trial): Omit<TimelineOptions, 'from' | 'to'> {
  return { ...variationIn(study?.options ?? []), seed: study?.seed, file, service, trial }
}

const scenarioOf = ({ carried, change }: Trial): Scenario => readChanged(carried, change).scenario

/** All messages of a stretch. */
export function record(asked: Trial & { readonly stretch: Stretch }): Timeline {
  const [from, to] = asked.stretch.map(Math.round)
  return recordTimeline(scenarioOf(asked), { ...optionsOf(asked), from, to })
}

/** The figure of an outage, as markup. */
export function outage(asked: Trial & Outage & { readonly anchor: string }): string {
  const { start: from, length, anchor } = asked
  const timeline = recordTimeline(scenarioOf(asked), { ...optionsOf(asked), from, to: from + length, outage: true })
  return html`${timelineFigure(timeline, anchor)}${systemTemplates(systemOf(scenarioOf(asked)), [timeline])}`.text
}

/** A timeout near the heartbeat causes false alarms for years. Such a replay must end within seconds all the same. */
const SPARE_EVENTS = 500_000

type Outage = { readonly start: number; readonly length: number }

/**
 * The time of the changed trial that corresponds to one of the original. Each source of faults has its own random stream,
 * so its n-th fault is the same fault in both. Null if the changed trial ends before that fault.
 */
function counterpart(time: number, before: TrialOutages, after: TrialOutages): number | null {
  let latest: number = -Infinity
  let found: number | null = time
  for (const [label, times] of before.strikes) {
    const n = times.findLastIndex(at => at <= time)
    if (n < 0 || times[n] <= latest) continue
    const moved = after.strikes.get(label)?.[n]
    latest = times[n]
    found = moved === undefined ? null : time + moved - latest
  }
  return found
}

/** Whether faults have moved against each other. Another warm-up moves all random faults alike, by `shift`. */
function haveMoved(before: TrialOutages, after: TrialOutages, shift: number): boolean {
  return [...before.strikes].some(([label, times]) =>
    times.some((at, n) => [0, shift].every(by => Math.abs((after.strikes.get(label)?.[n] ?? at) - at - by) > 1)),
  )
}

const longestFirst = (all: readonly Outage[]): Outage[] => all.toSorted((a, b) => b.length - a.length)

/** The trial with one changed setting, as markup. It equals that of a file with the same change. */
export function replay(asked: Required<Trial> & Pick<Timeline, 'origin' | 'focus'>): string {
  const { service, trial, change, origin, focus } = asked
  const options = optionsOf(asked)
  const scenarios = [scenarioOf({ ...asked, change: undefined }), scenarioOf(asked)]
  const before = outagesOfTrial(scenarios[0], options)
  const after = outagesOfTrial(scenarios[1], options, 4 * before.events + SPARE_EVENTS)
  const named = `With ${change.path.split('.').at(-1)} ${change.value}`
  /** `view` is the length to show, so that two pictures have the same scale. */
  const figure = (side: number, { start, length }: Outage, view: number, title: string, isOpen = true): Markup => {
    const timeline = recordTimeline(scenarios[side], { ...options, from: start, to: start + length, outage: true })
    const wide: Stretch = [
      Math.max(timeline.holds[0], start - view / 10),
      Math.min(timeline.holds[1], start + 1.1 * view),
    ]
    const shown = { ...timeline, title, command: '', focus: view > length ? wide : timeline.focus }
    return html`<details class="large"${isOpen && ' open'}${side === 1 && ' data-changed'}><summary>${title}</summary>${timelineFigure(shown)}</details>`
  }
  const during = ({ records }: TrialOutages, from: number | null, span: number): Outage | undefined =>
    longestFirst(
      records.filter(({ start, length }) => from !== null && start < from + span && from < start + length),
    )[0]
  const [now, then] = [after, before].map(
    ({ outages, downtime }) => `${counted(outages, 'outage')} and ${duration(downtime)} of downtime`,
  )
  if (after.horizon < before.horizon) {
    const [longest] = longestFirst(after.records)
    const example =
      longest !== undefined &&
      figure(1, longest, 0, `${named}: the longest outage so far takes ${duration(longest.length)}`)
    return html`<p data-cut-short>This change causes so many events that the replay was stopped after ${duration(after.horizon)} of ${duration(before.horizon)}. By then ${service} has <b>${now}</b>. Before, the whole trial had ${then}. The usual reason is a timeout so close to the heartbeat that one lost message causes a false alarm.</p>${example}`
      .text
  }
  const limit =
    scenarios[0].workloads.length > 0 &&
    ' That is the time in which it is down. Requests can also fail or wait while it is up.'
  const whole = html`<p>In all of trial ${trial}, ${service} now has <b>${now}</b>. Before, it had ${then}.${limit} One trial is only an example.</p>`
  const old = before.records.find(({ start }) => start === origin) ?? during(before, origin, focus[1] - origin)
  const { start, length } = old ?? { start: origin, length: focus[1] - origin }
  const moved = counterpart(start, before, after)

  if (moved === null || haveMoved(before, after, scenarios[0].warmup - scenarios[1].warmup)) {
    const [[was], [is]] = [before, after].map(({ records }) => longestFirst(records))
    const longest =
      is !== undefined &&
      figure(
        1,
        is,
        was?.length ?? 0,
        `${named}: the longest outage takes ${duration(is.length)} instead of ${duration(was?.length ?? 0)}`,
      )
    return html`${whole}<p>This change moves faults to other times, so other faults may coincide now.</p>${longest}`
      .text
  }
  const same = during(after, moved, length)
  if (same !== undefined) {
    return html`${whole}${figure(1, same, length, `${named}: down for ${duration(same.length)} instead of ${duration(old?.length ?? 0)}`)}`
      .text
  }

  const hasRoles = scenarios[0].services.some(({ id, redundancy }) => id === service && isProtocol(redundancy))
  const again = (one: Outage): Outage | undefined => during(after, counterpart(one.start, before, after), one.length)
  const shared = hasRoles ? longestFirst(before.records).slice(0, 100).find(again) : undefined
  const none = html`${whole}${figure(1, { start: moved, length }, 0, `${named}: no outage at this time`, shared === undefined)}`
  const luck =
    hasRoles &&
    html`<p>That may be luck: after other elections, the same fault can strike a member with another role.</p>`
  if (shared === undefined) return html`${none}${luck}`.text
  const pair = [shared, again(shared)!]
  const both = pair.map((one, side) =>
    figure(
      side,
      one,
      longestFirst(pair)[0].length,
      `${side === 0 ? 'Before' : named}: down for ${duration(one.length)}`,
    ),
  )
  return html`${none}${luck}<p>This fault of the trial causes an outage in both runs:</p>${both}`.text
}
