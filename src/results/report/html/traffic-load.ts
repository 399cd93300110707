import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import type { FaultSpan, MemberLoad, TrafficOverTime, TrafficSeries } from '../../index.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { counted, grouped, threeDigits } from '../format/numbers.js'
import { shareText } from '../format/percent-text.js'
import { keyEntry, type Layer, type Panel, panelsFigure } from './traffic-panels.js'
import { fromZero } from './traffic-scales.js'
import { bySize, extremes, faultText, peakOf, sinceStart, whenText, withName } from './traffic-words.js'

/** Members with a style and a name of their own. */
const MOST_NAMED = 2
/** More members are drawn as the band between the lowest and the highest. */
const MOST_LINES = 12
/** A member stands out if its attempts differ from those of the median member by this share, and by more than chance. */
const OUTLIER = 0.2
const MOST_FAR = 3

/** Requests a second to each member; null if no balancer has two members. */
export function loadFigure(traffic: TrafficOverTime): Content {
  const all = traffic.series.filter(({ members }) => members.length > 1 && members.some(one => totalOf(one) > 0))
  if (all.length === 0) return null
  const struck = struckMemberOf(traffic, all)
  const featured = struck?.id ?? all.flatMap(outliersOf)[0]?.id
  const panels = all.map(series => panelOf(traffic, series, featured))
  const most = Math.max(...panels.flatMap(({ layers }) => layers.map(({ values }) => peakOf(values).value)))
  const others = all.some(({ members }) => members.length > MOST_LINES)
    ? keyEntry('area range', 'range of the other members')
    : keyEntry('line member', 'a member')
  const rows = all.map(series => {
    const [idlest, busiest] = extremes(series.members, totalOf).map(
      member => html`${named(member.id)} ${shareText(shareOf(traffic, series, member))}`,
    )
    return [named(series.name), grouped(series.members.length), busiest, idlest]
  })
  return panelsFigure(
    traffic,
    {
      measure: 'load',
      finding: peakFinding(traffic, all, panels, featured) ?? shareFinding(traffic, all, featured, struck),
      key: html`The charts show how many requests each member gets in a second, from all clients and including retries. ${others}`,
      titles: ['', 'members', 'most requests', 'fewest requests'],
      rows,
    },
    panels,
    fromZero(most, rate => `${rate >= 1000 ? `${rate / 1000}k` : threeDigits(rate)}/s`),
  )
}

const totalOf = ({ attempts }: MemberLoad): number => sum(attempts)

/** The share of attempts that a member gets in the intervals that lie wholly in a span. */
function shareOf(
  traffic: TrafficOverTime,
  { members }: TrafficSeries,
  member: MemberLoad,
  { from, to }: Span = traffic,
): number {
  const first = Math.ceil((from - traffic.from) / traffic.interval)
  const end = to >= traffic.to ? undefined : Math.floor((to - traffic.from) / traffic.interval)
  const inside = ({ attempts }: MemberLoad): number => sum(attempts.slice(first, end))
  return inside(member) / Math.max(1, sum(members.map(inside)))
}

type Span = Pick<FaultSpan, 'from' | 'to'>

/** The faults that strike members, the longest first. */
const faultsOfMembers = ({ faults, members }: TrafficSeries): FaultSpan[] =>
  faults
    .filter(({ nodes }) => members.some(({ id }) => nodes.includes(id)))
    .sort((a, b) => b.to - b.from - (a.to - a.from))

/** The members that faults strike, then those whose load differs most. Pods come and go, so their loads always differ. */
function outliersOf(series: TrafficSeries): MemberLoad[] {
  const { members, isOnPods } = series
  const median = members.map(totalOf).sort((a, b) => a - b)[Math.floor(members.length / 2)]
  const distance = (member: MemberLoad): number => Math.abs(totalOf(member) - median)
  const struck = faultsOfMembers(series).flatMap(({ nodes }) => members.filter(({ id }) => nodes.includes(id)))
  const far = members
    .filter(member => !isOnPods && distance(member) > Math.max(OUTLIER * median, 5 * Math.sqrt(median)))
    .sort((a, b) => distance(b) - distance(a))
  // If many are far from the median, as after the loss of a zone, none of them stands out.
  return [...new Set([...struck, ...(far.length > MOST_FAR ? [] : far)])]
}

/** @param featured the member that the title names, which every plot shows in the same style */
function panelOf({ from, to, interval }: TrafficOverTime, series: TrafficSeries, featured: string | undefined): Panel {
  const perSecond = (attempts: readonly number[]): number[] =>
    attempts.map((count, i) => (count * SECOND) / Math.min(interval, to - from - i * interval))
  const outliers = [...new Set([...series.members.filter(({ id }) => id === featured), ...outliersOf(series)])].slice(
    0,
    MOST_NAMED,
  )
  const others = series.members.filter(member => !outliers.includes(member))
  const edge = (pick: (a: number, b: number) => number): number[] =>
    perSecond(series.requests.map((_, i) => others.map(({ attempts }) => attempts[i]).reduce((a, b) => pick(a, b))))
  const background: Layer[] =
    series.members.length > MOST_LINES
      ? [{ style: 'area range', values: edge(Math.max), floor: edge(Math.min) }]
      : others.map(({ attempts }) => ({ style: 'line member', values: perSecond(attempts) }))
  const styleOf = (i: number): string => `line outlier-${i + 1}`
  return {
    series,
    summary:
      outliers.length === 0
        ? series.isOnPods
          ? 'pods'
          : counted(series.members.length, 'member')
        : outliers.map(({ id }, i) => keyEntry(styleOf(i), named(id))),
    layers: [...background, ...outliers.map(({ attempts }, i) => ({ style: styleOf(i), values: perSecond(attempts) }))],
  }
}

/** The highest load, where no single member tells what happens: on pods, and under a fault of many nodes. */
function peakFinding(
  traffic: TrafficOverTime,
  all: readonly TrafficSeries[],
  panels: readonly Panel[],
  featured: string | undefined,
): Content {
  const peaks = panels.flatMap(({ series, layers }) => layers.map(({ values }) => ({ series, ...peakOf(values) })))
  const [, { series, value, at }] = extremes(peaks, peak => peak.value)
  const isWide = !series.isOnPods && (bySize(series.faults)[0]?.size ?? 0) > 1
  if (!isWide && (featured !== undefined || all.every(({ isOnPods }) => !isOnPods))) return null
  const rate = value < 1000 ? threeDigits(value) : grouped(Math.round(value))
  return html`The load of a ${series.isOnPods ? 'pod' : 'member'} reaches ${rate} requests a second${withName(traffic, series)}${whenText(traffic, series, at)}`
}

/** The share of one member, under its fault if it has one. Without such a member, the range of all shares. */
function shareFinding(
  traffic: TrafficOverTime,
  all: readonly TrafficSeries[],
  id: string | undefined,
  struck: StruckMember | undefined,
): Content {
  const shares = (struck?.series ?? all).flatMap(series =>
    series.members
      .filter(member => id === undefined || member.id === id)
      .map(member => ({ series, share: shareOf(traffic, series, member, struck) })),
  )
  const [least, most] = extremes(shares, ({ share }) => share)
  const [low, high] = [least, most].map(({ share }) => (share === 0 ? 'none' : shareText(share)))
  if (id === undefined) return `Each member gets ${low === high ? low : `${low} to ${high}`} of the requests`
  const subject = struck?.subject ?? named(id)
  if (low !== high)
    return html`${subject} gets ${high} of the requests${withName(traffic, most.series)} and ${low}${withName(traffic, least.series)}`
  return html`${subject} gets ${high} of the requests${shares.length === 1 && withName(traffic, most.series)}`
}

interface StruckMember extends Span {
  readonly id: string
  /** Begins a sentence about it. */
  readonly subject: Content
  /** The series in which it is struck at this time. */
  readonly series: readonly TrafficSeries[]
}

/** The member with the longest fault of its own. An operation lasts until the next one on its member. */
function struckMemberOf(traffic: TrafficOverTime, all: readonly TrafficSeries[]): StruckMember | undefined {
  for (const fault of all.flatMap(faultsOfMembers).filter(({ nodes }) => nodes.length === 1)) {
    const {
      from,
      nodes: [id],
    } = fault
    const strikes = (one: FaultSpan): boolean => one.from === from && one.to === fault.to && one.nodes.includes(id)
    const series = all.filter(one => faultsOfMembers(one).some(strikes) && one.members.some(member => member.id === id))
    const next = series.flatMap(({ faults }) => faults).filter(one => one.from > from && one.nodes.includes(id))
    const to = fault.to > from ? fault.to : Math.min(traffic.to, ...next.map(one => one.from))
    if (to - from < 2 * traffic.interval) continue
    const when =
      fault.to > from ? html`While ${faultText(fault)}` : `After the operation at ${sinceStart(traffic, from)}`
    return {
      id,
      from,
      to,
      series,
      subject: html`${when}, ${fault.kind === 'node' && fault.subject === id ? 'it' : named(id)}`,
    }
  }
  return undefined
}
