import { type Calendar, yearLength } from '../../../base/units/index.js'
import type { FaultTreeResult, SolvedService, SolvedTop, SolveResult } from '../../index.js'
import type { Content } from '../drawing/markup.js'
import { priceOfChange } from '../format/money.js'
import { duration, percent } from '../format/numbers.js'
import { countText } from '../solve/cut-set-text.js'
import {
  groupName,
  nextNineFacts,
  probabilityText,
  serviceFacts,
  solvedShortfall,
  solvedText,
  worth,
} from '../solve/facts.js'
import { topFacts, topText } from '../solve/fault-tree-text.js'
import { badge, facts, figure, grid, header, method, notes, section, table } from './blocks.js'
import { bars } from './row-charts.js'
import { ASSUMED, byInterest, promised, promisesText, promiseText } from './run.js'
import { availabilityChart, availabilityText } from './run-charts.js'

const MOST_BARS = 6
const MOST_LISTED = 50

export function solveSections(result: SolveResult): Content {
  const { scenario, expectations } = result
  const services = byInterest(result.services, expectations)
  const year = yearLength(scenario.calendar as Calendar)
  const finding = services.length === 0 ? 'The scenario has no service' : sentenceOf(services[0])
  // A bound would look like a value in the chart.
  const solved = services
    .filter(({ leftOut }) => leftOut.length === 0)
    .map(service => ({
      ...service,
      unavailability: { low: service.total, value: service.total, high: service.total, level: 1, method: 'exact' },
    }))
  return [
    header(
      expectations.length === 0 ? null : result.verdict,
      scenario.name,
      `${finding}. ${promisesText(expectations)}`,
      scenario.description,
    ),
    table({
      titles: ['', 'promise', 'by formula', ''],
      rows: expectations.map(e => [
        badge(e.verdict),
        promiseText(e),
        e.verdict === 'not-solved' ? '' : solvedText(e),
        solvedShortfall(e),
      ]),
    }),
    notes(result.notes.filter(({ severity }) => severity === 'warning')),
    solved.length > 0 &&
      section(
        'Availability',
        grid(availabilityChart(sentenceOf(solved[0]), solved, promised(expectations, 'availability'))),
      ),
    services.map(service =>
      section(
        `${service.id}: ${service.kind}`,
        facts([...serviceFacts(service, result), ...nextNineFacts(service)]),
        grid(
          changeChart(service, year),
          familyChart(service),
          importanceChart(service.components),
          cutSetChart(service.cutSets),
        ),
      ),
    ),
    method(
      result.reproduce,
      facts([
        { label: 'method', value: `Formulas for the long run, without simulation; nines ${result.version}` },
        ASSUMED,
      ]),
      notes(result.notes.filter(({ severity }) => severity === 'note')),
    ),
  ]
}

function sentenceOf({ id, total, leftOut }: Pick<SolvedService, 'id' | 'total' | 'leftOut'>): string {
  if (leftOut.length > 0 && total === 0) return `Formulas cover no cause of downtime of ${id}`
  return `Service ${id} is available ${leftOut.length > 0 ? 'at most ' : ''}${availabilityText(total)} of the time`
}

function changeChart({ changes, total }: SolvedService, year: number): Content {
  if (changes.length === 0) return null
  const rows = [{ what: 'as it is', unavailability: total, cost: undefined }, ...changes].map(
    ({ what, unavailability: u, cost }) => ({
      ...{ label: what, value: u, text: duration(u * year) },
      price: cost === undefined ? '' : priceOfChange(cost, total - u),
    }),
  )
  return figure(
    {
      finding: `What helps most${changes[0].cost === undefined ? '' : ' for its cost'}: ${changes[0].what}`,
      key: 'Downtime in a year after each change.',
      titles: ['change', 'downtime a year', 'availability', 'cost'],
      rows: rows.map(({ label, text, value, price }) => [label, text, availabilityText(value), price]),
    },
    bars(rows.slice(0, MOST_BARS)),
  )
}

function familyChart({ families }: SolvedService): Content {
  const rows = families
    .map(family => ({ label: groupName(family), value: family.fussellVesely, text: percent(family.fussellVesely, 1) }))
    .sort((a, b) => b.value - a.value)
  if (rows.length < 2) return null
  const finding = `“${rows[0].label}” takes part in ${rows[0].text} of the downtime`
  return figure(
    { finding, titles: ['kind of failure', 'takes part'], rows: rows.map(({ label, text }) => [label, text]) },
    bars(rows.slice(0, MOST_BARS), 1),
  )
}

function importanceChart(parts: SolvedService['components'] | SolvedTop['importance']): Content {
  const rows = parts.slice(0, MOST_LISTED).map(part => ({
    ...part,
    label: part.label || part.id,
    value: part.criticality,
    text: percent(part.criticality, 1),
  }))
  if (rows.length === 0) return null
  return figure(
    {
      finding: `If “${rows[0].label}” never happens, the probability of failure falls by ${rows[0].text}`,
      key: 'Criticality of single components.',
      titles: ['component', 'critical', 'if down ×', 'if never 1/'],
      rows: rows.map(({ label, text, raw, rrw }) => [label, text, worth(raw), worth(rrw)]),
    },
    bars(rows.slice(0, MOST_BARS), 1),
  )
}

function cutSetChart(cutSets: SolvedService['cutSets'], kind = 'minimal cut sets'): Content {
  if (cutSets === null) return null
  const rows = cutSets.sets.map(({ events, probability }) => ({
    label: events.join(' + '),
    value: probability,
    text: probabilityText(probability),
  }))
  const count = `Number of ${kind}: ${countText(cutSets)}.`
  const finding = rows.length === 0 ? count : `The most probable way to fail is “${rows[0].label}”`
  return figure(
    {
      finding,
      key: count,
      titles: ['fail together', 'probability'],
      rows: rows.map(({ label, text }) => [label, text]),
    },
    bars(rows),
  )
}

export function faultTreeSections({ tops, reproduce }: FaultTreeResult): Content {
  return [
    tops.map(top => [
      header(
        null,
        top.gate,
        `The top event has a probability of ${topText(top)}.`,
        top.tree && `Fault tree ${top.tree}`,
      ),
      facts(topFacts(top)),
      grid(importanceChart(top.importance), cutSetChart(top.cutSets, top.cutSets?.kind)),
    ]),
    method(reproduce),
  ]
}
