import type { RunResult } from '../../index.js'
import { aside, code, figure, grid, named } from '../document/html-elements.js'
import { histogram } from '../drawing/histogram.js'
import { cellBar } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { counted, duration, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import {
  isReplicated,
  lossRanking,
  lossyOf,
  type Replicated,
  replicationFacts,
  worstLossFacts,
} from '../run/data-facts.js'
import type { RunSubjects } from './run-subjects.js'

/** Further services appear only under "All figures". */
const MOST_SERVICES = 4
const MOST_CAUSES = 6

/** What each service with `replication` did to its data. */
export function dataFigures({ services, result }: RunSubjects): Content {
  const all = services.filter(isReplicated).slice(0, MOST_SERVICES)
  return all.map(service => [
    all.length > 1 && html`<h3>${named(service.id)}</h3>`,
    grid(factTable(service, result), rpoChart(service), causeTable(service)),
    worstLossFacts(service, result).map(({ command }) => [aside('This command shows the worst loss:'), code(command)]),
  ])
}

function factTable(service: Replicated, result: RunResult): Content {
  const rows = replicationFacts(service, result).map(({ label, value, aside }) => [
    label,
    aside === undefined ? value : `${value}; ${aside}`,
  ])
  return figure({ finding: html`The data of ${named(service.id)}`, titles: ['', 'observed'], rows, words: 'all' }, null)
}

/** Null without a primary, and where all failovers are in one bin. */
function rpoChart({ id, replication }: Replicated): Content {
  const { rpo, bins } = replication
  if (rpo === null || replication.conflicts !== undefined || bins.filter(({ failovers }) => failovers > 0).length < 2)
    return null
  const range = (to: number, i: number): string =>
    i === 0 ? 'none' : i === 1 ? `up to ${duration(to)}` : `${duration(bins[i - 1].to)} to ${duration(to)}`
  const share = percent(lossyOf(replication), rpo.count)
  return figure(
    {
      finding: html`${named(id)} loses writes in ${share} of its failovers, at worst those of ${duration(rpo.max)}`,
      key: `The chart shows the RPO of ${counted(rpo.count, 'failover')}. An RPO of 5s means that a failover lost the writes of the last 5s.`,
      titles: ['RPO', 'failovers', 'share'],
      rows: bins.map(({ to, failovers }, i) => [range(to, i), grouped(failovers), percent(failovers, rpo.count)]),
    },
    histogram(
      bins.map(({ to, failovers }) => ({ value: failovers, text: percent(failovers, rpo.count), edge: duration(to) })),
      null,
    ),
  )
}

function causeTable(service: Replicated): Content {
  const { rows, shares = [] } = lossRanking(service, MOST_CAUSES)
  if (rows.length === 0) return null
  return figure(
    {
      finding: html`The main cause of lost writes: ${rows[0][0]}`,
      titles: ['cause', 'share of lost writes'],
      rows: rows.map(([label, share], r) => [label, cellBar(share, shares[r], Math.max(...shares))]),
    },
    null,
  )
}
