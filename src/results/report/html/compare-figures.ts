import { type ComparedVariant, type CompareResult, isAbout, isShownAsDowntime } from '../../index.js'
import { cheapestOf, crossingOf, featuredVariant, leadOf } from '../compare/findings.js'
import {
  amountText,
  estimateText,
  isBounded,
  periodOf,
  periodOfValue,
  shownMetric,
  splitInterval,
} from '../compare/numbers.js'
import { namesWith, targetLabel } from '../compare/targets.js'
import { type KeyFigure, keyFigures, named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { money } from '../format/money.js'
import { levelText, shareText } from '../format/numbers.js'
import { sentenceContent } from './compare-elements.js'

/** The large figures of a comparison: who meets the target, who wins, with which value, and by how much. */
export function comparisonFigures(result: CompareResult): Content {
  const { question, variants, axes } = result
  if (question === 'curve') {
    const ends = axes.length > 1 ? [] : [variants[0], variants[variants.length - 1]]
    return keyFigures([targetFigure(result), crossingFigure(result), ...ends.map(end => valueFigure(result, end))])
  }
  const variant = featuredVariant(result)
  const last = cheapestOf(result) === null ? leadFigure(result) : costFigure(variant)
  return keyFigures([
    targetFigure(result),
    winnerFigure(result),
    valueFigure(result, variant),
    last || failedFigure(variant),
  ])
}

function targetFigure(result: CompareResult): KeyFigure | false {
  const [met, missed, open] = (['pass', 'fail', 'unknown'] as const).map(verdict => namesWith(result, verdict).length)
  const all = met + missed + open
  return (
    all > 0 && {
      label: sentenceContent(['variants that meet ', ...targetLabel(result)]),
      value: `${met} of ${all}`,
      details: [missed > 0 && `${missed} missed`, open > 0 && `${open} undecided`],
      tone: met > 0 ? 'good' : open > 0 ? 'warn' : 'bad',
    }
  )
}

function winnerFigure(result: CompareResult): KeyFigure | false {
  const cheapest = cheapestOf(result)
  if (cheapest !== null) {
    const details = [!cheapest.isSure && 'a cheaper one is undecided']
    return { label: 'Cheapest that meets the target', value: named(cheapest.variant.name), details }
  }
  const { best, tied, by } = result
  const others = tied.length === 1 ? named(tied[0]) : `${tied.length} others`
  return (
    best !== null && {
      label: html`Best by ${named(by.text)}`,
      value: named(best),
      details: [tied.length > 0 && html`tied with ${others}`],
    }
  )
}

function valueFigure({ by, level }: CompareResult, variant: ComparedVariant): KeyFigure {
  const { name, estimate, exact } = variant
  const failed = isAbout(by.metric, 'balance') ? variant.requests?.failed : variant.failed
  const [value, ends] = splitInterval(estimateText(estimate, by))
  return {
    label: html`${named(by.text)}${periodOfValue(by)}`,
    value: isAbout(by.metric, 'cost') ? `${value} ${variant.cost?.currency ?? ''}`.trimEnd() : value,
    details: [
      html`for ${named(name)}`,
      exact ? 'exact, by formula' : ends !== '' && `${levelText(level)} CI ${ends}`,
      (failed?.value ?? 0) > 0 && `${shareText(failed!.value)} of its requests fail`,
    ],
  }
}

function leadFigure(result: CompareResult): KeyFigure | false {
  const lead = leadOf(result)
  if (lead === null || !isBounded(lead.difference.estimate.value)) return false
  const by = shownMetric(result)
  const { estimate, finding } = lead.difference
  const size = amountText(Math.abs(estimate.value), by).replace(periodOf(by), '')
  return {
    label: html`Lead over ${named(lead.next.name)}`,
    value: finding === 'none' ? 'none found' : size,
    details: [
      finding !== 'none' && (isShownAsDowntime(by) ? `less downtime ${by.period}` : periodOf(by).trim()),
      lead.negligible !== null && `negligible: ${lead.negligible}`,
    ],
  }
}

const costFigure = ({ cost }: ComparedVariant): KeyFigure | false =>
  cost !== null && { label: 'Running cost a month', value: money(cost.running, cost.currency) }

function failedFigure({ requests, failed }: ComparedVariant): KeyFigure | false {
  const share = failed ?? requests?.failed
  return share !== undefined && share !== null && { label: 'Failed requests', value: shareText(share.value) }
}

function crossingFigure(result: CompareResult): KeyFigure | false {
  const crossing = crossingOf(result)
  return (
    crossing !== null && {
      label: html`${named(result.axes[0].name)} at the target`,
      value: crossing.at === null ? crossing.met : `≈ ${crossing.at}`,
      details: [`met at ${crossing.met}, missed at ${crossing.missed}`],
    }
  )
}
