import { helpOf, makeSource, messageOf, type Problem } from '../../diagnostics/index.js'
import { outagesOfTrial, recordTimeline, type TimelineOptions, variationIn } from '../../experiments/index.js'
import { type Carried, html, timelineFigure } from '../../report/html/index.js'
import { counted } from '../../report/index.js'
import { duration } from '../../report/timeline/index.js'
import type { Stretch, Timeline } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import { readAxis, readVariant, type Setting, VARY } from '../../scenario/variants/index.js'
import { read } from './reading.js'

/** A trial of a page's scenario. */
export interface Trial extends Pick<Timeline, 'service' | 'trial'> {
  readonly carried: Carried
  readonly change?: Setting
}

function optionsOf({ carried: { file, study }, service, trial }: Trial): Omit<TimelineOptions, 'from' | 'to'> {
  return { ...variationIn(study?.options ?? []), seed: study?.seed, file, service, trial }
}

function scenarioOf({ carried, change }: Trial): Scenario {
  const { scenario, original } = read(carried)
  if (change === undefined) return scenario
  const problems: Problem[] = []
  const name = `${change.path}=${change.value}`
  const varied = readAxis(makeSource('value', VARY + name), problems)
  if (varied?.some(({ values }) => values.length > 1)) throw new Error('Enter one value. Decimals have a point.')
  const changes = varied?.map(({ key, keyPlace, values }) => ({ key, keyPlace, value: values[0].tree }))
  const variant = changes === undefined ? null : readVariant(original, { name, changes }, problems)
  if (variant === null)
    throw new Error(
      [
        ...problems
          .filter(({ severity }) => severity === 'error')
          .map(one => [messageOf(one), ...helpOf(one).filter(help => !help.includes(name))].join('; ')),
        'The editor can change several settings at once.',
      ].join('\n'),
    )
  // The default warm-up depends on timeouts. Another length would move all faults.
  return { ...variant.scenario, warmup: scenario.warmup }
}

/** All messages of a stretch. */
export function record(asked: Trial & { readonly stretch: Stretch }): Timeline {
  const [from, to] = [Math.floor(asked.stretch[0]), Math.ceil(asked.stretch[1])]
  return recordTimeline(scenarioOf(asked), { ...optionsOf(asked), from, to })
}

type Outage = { readonly start: number; readonly length: number }

/**
 * The trial with one changed setting, as markup. Faults have their own random streams, so they strike at the same times.
 * Another member may lead by then. A fault that causes an outage in both runs is therefore shown too.
 */
export function replay(asked: Required<Trial> & Pick<Timeline, 'origin' | 'focus'>): string {
  const { service, trial, change, origin, focus } = asked
  const options = optionsOf(asked)
  const scenarios = [scenarioOf({ ...asked, change: undefined }), scenarioOf(asked)]
  if (!scenarios[1].services.some(({ id }) => id === service)) throw new Error(`The change removes ${service}.`)
  const [before, after] = scenarios.map(scenario => outagesOfTrial(scenario, options))
  const [from, to] = focus
  const within = ({ start, length }: Outage): number =>
    Math.max(0, Math.min(to, start + length) - Math.max(from, start))
  const [was, is] = [before, after].map(({ records }) => records.filter(one => within(one) > 0))
  const total = (some: readonly Outage[]): string => duration(some.reduce((sum, { length }) => sum + length, 0))
  const named = `${change.path.split('.').at(-1)} ${change.value}`
  const figure = (side: number, { start, length }: Outage, view: number, title: string, isOpen = true) => {
    const timeline = recordTimeline(scenarios[side], { ...options, from: start, to: start + length, outage: true })
    const [first, last] = [
      Math.max(timeline.holds[0], start - view / 10),
      Math.min(timeline.holds[1], start + 1.1 * view),
    ]
    const shown: Timeline = { ...timeline, title, command: '', focus: view > length ? [first, last] : timeline.focus }
    return html`<details class="large"${isOpen && ' open'}${side === 1 && ' data-changed'}><summary>${title}</summary>${timelineFigure(shown)}</details>`
  }
  const whole = html`<p>In all of trial ${trial}, ${service} has ${counted(after.outages, 'outage')} and ${duration(after.downtime)} of downtime with the change. Before, it had ${counted(before.outages, 'outage')} and ${duration(before.downtime)}. One trial is an example; a comparison in the editor gives a verdict.</p>`
  const old = was.find(({ start }) => start === origin) ?? { start: origin, length: to - origin }
  if (is.length > 0) {
    const longest = is.reduce((a, b) => (within(b) > within(a) ? b : a))
    return html`${whole}${figure(1, longest, old.length, `With ${named}: down for ${total(is)} instead of ${total(was)}`)}`
      .text
  }
  const starts = new Map(after.records.map(one => [one.start, one]))
  const shared = before.records.toSorted((a, b) => b.length - a.length).find(({ start }) => starts.has(start))
  const pair = shared === undefined ? [] : [shared, starts.get(shared.start)!]
  const view = Math.max(...pair.map(({ length }) => length))
  const others = pair.map((one, side) =>
    figure(side, one, view, `${side === 0 ? 'Before' : `With ${named}`}: down for ${duration(one.length)}`),
  )
  const why = html`<p>That may be luck: after other elections, the same fault can strike a member with another role. This fault of the trial causes an outage in both runs:</p>`
  const isLuck =
    pair.length > 0 &&
    scenarios[0].services.some(({ id, redundancy }) => id === service && redundancy.kind !== 'k-of-n')
  return html`${whole}${figure(1, old, 0, `With ${named}: no outage at this time`, !isLuck)}${isLuck && [why, others]}`
    .text
}
