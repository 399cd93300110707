import type { FaultTreeResult, SolvedTop } from '../../index.js'
import { type Block, type Fact, factsBlock, type Report, type ReportFormat } from '../document/blocks.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { counted } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { probabilityText, worth } from './facts.js'
import { criticalityChart, cutSetBlocks } from './rankings.js'

const MOST_EVENTS = { text: 10, markdown: 20, html: 50 }

export const renderFaultTreeText = (result: FaultTreeResult, options: TextOptions = {}): string =>
  faultTreeReports(result, 'text')
    .map(report => toText(report, options))
    .join('\n')

export const renderFaultTreeMarkdown = (result: FaultTreeResult): string =>
  faultTreeReports(result, 'markdown').map(toMarkdown).join('\n')

/** One line for each top event, for `--quiet`. */
export const renderFaultTreeVerdict = (result: FaultTreeResult, options: TextOptions = {}): string =>
  faultTreeReports(result, 'text')
    .map(({ headline }) => toText({ headline, summary: [] }, options))
    .join('')

/** A report for each top event. The last one has the command. */
export function faultTreeReports({ tops, reproduce }: FaultTreeResult, format: ReportFormat): Report[] {
  return tops.map((top, i) => ({
    headline: { verdict: null, figure: topText(top), name: top.gate, how: `fault tree ${top.tree}`.trimEnd() },
    summary: [
      factsBlock(topFacts(top)),
      ...cutSetBlocks(
        top.cutSets,
        top.probability,
        top.cutSets?.kind === 'prime implicants' ? 'implicants' : undefined,
      ),
      eventRanking(top, format),
    ],
    reproduce: i === tops.length - 1 ? reproduce : undefined,
  }))
}

/** The probability of a top event for a heading. Bounds keep their digits, because rounding could make them false. */
function topText({ probability, bounds }: SolvedTop): string {
  return bounds === undefined
    ? probabilityText(probability)
    : `${boundText(bounds.lower)} to ${boundText(bounds.upper)}`
}

const boundText = (bound: number): string => (bound > 0 && bound < 0.001 ? bound.toExponential() : `${bound}`)

function boundFacts({ lower, upper }: NonNullable<SolvedTop['bounds']>): Fact[] {
  return [
    { label: 'probability', value: `at least ${boundText(lower)}, at most ${boundText(upper)}` },
    { label: '', value: 'too large for an exact value and for importance' },
  ]
}

function topFacts(top: SolvedTop): Fact[] {
  const { probability, bounds, coherent, events, gates, diagramNodes, cutSets, uncertainty } = top
  const facts: Fact[] = [
    ...(bounds === undefined ? [{ label: 'probability', value: `${probability} · exact` }] : boundFacts(bounds)),
    {
      label: 'size',
      value: `${counted(events, 'event')}, ${counted(gates, 'gate')}, ${counted(diagramNodes, 'diagram node')}${coherent ? '' : '; not coherent'}`,
    },
  ]
  if (cutSets !== null) {
    const upper = cutSets.upperBound === null ? '' : `, upper bound ${probabilityText(cutSets.upperBound)}`
    facts.push({ label: 'for comparison', value: `rare-event sum ${probabilityText(cutSets.rareEvent)}${upper}` })
  }
  if (uncertainty !== null) {
    const { trials, mean, standardError, quantiles, errorFactor, seed } = uncertainty
    const levels = quantiles.map(({ level, value }) => `p${Math.round(level * 100)} ${probabilityText(value)}`)
    facts.push({
      label: 'uncertain',
      value: `mean ${probabilityText(mean)}, standard error ${probabilityText(standardError)}, ${counted(trials, 'trial')}`,
      aside: `seed ${seed}${errorFactor === null ? '' : ` · error factor ${worth(errorFactor)}`}`,
    })
    facts.push({ label: 'percentiles', value: levels.join(' · ') })
  }
  return facts
}

function eventRanking({ importance }: SolvedTop, format: ReportFormat): Block {
  const shown = importance.slice(0, MOST_EVENTS[format])
  return {
    kind: 'ranking',
    titles: ['events', 'criticality', 'RAW', 'RRW', 'probability'],
    rows: shown.map(e => [e.id, percent(e.criticality, 1), worth(e.raw), worth(e.rrw), probabilityText(e.probability)]),
    shares: shown.map(({ criticality }) => Math.max(0, criticality)),
    total: importance.length,
    textColumns: 4,
    remarks: ['RAW, RRW: risk achievement and risk reduction worth'],
    chart: criticalityChart(importance),
  }
}
