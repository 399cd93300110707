/** The load and the latency of each server under each balancer. */
import { sum } from '../../../base/numerics/index.js'
import { histogramQuantile } from '../../../base/statistics/index.js'
import type { CompareResult, TrafficOverTime, TrafficSeries } from '../../index.js'
import { aside, named, table } from '../document/html-elements.js'
import { cellBar } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { counted, duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { standingBadge } from './compare-elements.js'

const MOST_SERVERS = 6
/** With a larger share of attempts without a good response, the latency of the rest would flatter a server. */
const MOST_UNANSWERED = 0.05

interface Server {
  readonly id: string
  /** Its share of the attempts that the balancer sent. */
  readonly share: number
  readonly unanswered: number
  /** Null if it answered too few attempts. */
  readonly p99: number | null
}

/** Null unless the variants differ in the balancer of several servers, or in the connections to them. */
export function serverFigure(result: CompareResult, traffic: TrafficOverTime | undefined): Content {
  const isOfBalancers = result.variants.some(({ settings = {} }) =>
    Object.keys(settings).some(path => path.split('.').some(key => key === 'balancer' || key === 'connections')),
  )
  const all = (traffic?.series ?? []).filter(({ members }) => members.length > 1)
  if (!isOfBalancers || traffic === undefined || all.length === 0) return null
  const shown = all.map(series => mostTelling(serversOf(series)))
  const mostShare = Math.max(...shown.flat().map(({ share }) => share))
  const mostP99 = Math.max(...shown.flat().map(({ p99 }) => p99 ?? 0))
  const panels = all.map(({ name, members }, i) => {
    const variant = result.variants.find(one => one.name === name)
    const rows = shown[i].map(({ id, share, unanswered, p99 }) => [
      named(id),
      cellBar(percent(share, 1), share, mostShare),
      p99 === null ? lackOfResponses(unanswered) : cellBar(duration(p99), p99, mostP99),
    ])
    const hidden = members.length - rows.length
    return html`<div><h3>${named(name)} ${variant !== undefined && standingBadge(result, variant)}</h3>
      ${table({ titles: ['server', 'share of requests', 'p99 latency'], rows })}
      ${hidden > 0 && aside(`This list leaves out ${counted(hidden, 'server')} with less extreme values.`)}</div>`
  })
  const key = `These numbers come from ${duration(traffic.to - traffic.from)} of trial ${traffic.trial}. The latency of a server counts only its successful responses.`
  return [html`<div class="servers">${panels}</div>`, aside(key)]
}

const lackOfResponses = (share: number): string => (share < 1 ? `${percent(share, 1)} unanswered` : 'no response')

function serversOf({ members }: TrafficSeries): Server[] {
  const total = sum(members.map(({ attempts }) => sum(attempts)))
  return members.map(({ id, attempts, latency }) => {
    const unanswered = 1 - latency.count / Math.max(1, sum(attempts))
    const p99 = unanswered > MOST_UNANSWERED ? null : histogramQuantile(latency, 0.99)
    return { id, share: sum(attempts) / Math.max(1, total), unanswered, p99 }
  })
}

/** Of many servers, the idlest, the busiest and the slowest. They keep the order of the file. */
function mostTelling(servers: readonly Server[]): Server[] {
  const byLoad = servers.toSorted((a, b) => a.share - b.share)
  const slowest = servers.toSorted((a, b) => (b.p99 ?? Number.MAX_VALUE) - (a.p99 ?? Number.MAX_VALUE))
  const kept = [...new Set([byLoad[0], byLoad.at(-1), ...slowest])].slice(0, MOST_SERVERS)
  return servers.filter(server => kept.includes(server))
}
