import { displayWidth } from '../../../base/diagnostics/index.js'
import type { CheckedProperty, CheckResult, Counterexample, MutantsResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { addHeadline } from '../document/headline.js'
import { COLUMNS, LABEL, Page, type TextOptions } from '../document/page.js'
import { addTable } from '../document/text-table.js'
import { addFacts } from '../document/to-text.js'
import { counted, grouped } from '../format/numbers.js'
import { kindText } from '../format/service-kind.js'
import { padEnd, wrap } from '../format/width.js'
import { bugCostFacts } from './bug-cost.js'
import { addLanes } from './lanes.js'
import { reproductionFacts } from './reproduction.js'
import { clientTable, withMemberNumbers } from './shown.js'

/** The result in one line. */
export function summaryOf(result: CheckResult | MutantsResult): string {
  if (result.format === 'nines.mutants/1') {
    const found = result.mutants.filter(({ outcome }) => outcome === 'found').length
    return `${found} of ${counted(result.mutants.length, 'mutant')} found`
  }
  const { counterexample: found, service } = result
  if (found !== null) return `${service}: ${found.property}: ${found.message}`
  const idle = unexercised(result).map(({ name }) => name)
  const counts = Object.values(result.explored.faults)
  return [
    `${service}: ${result.reproduction === undefined ? '' : 'not reproduced; '}no property broke in ${extentOf(result)}`,
    ...(result.risks ?? []).map(({ text }) => text),
    ...gapsOf(result),
    ...(idle.length > 0 ? [`not exercised: ${idle.join(', ')}`] : []),
    ...(counts.length > 0 && counts.every(count => count === 0) ? ['no fault occurred'] : []),
  ].join('; ')
}

const UNTRIED = {
  withheld: 'not injected, because the fault budget forbids it',
  'no-effect': 'without effect on this protocol',
  'not-drawn': 'not drawn in these runs',
} as const

/** What a search without a failure was asked to try or to find, and did not. */
function gapsOf({ untried = [], sometimes = [], mutant, counterexample }: CheckResult): string[] {
  const faults = Object.entries(UNTRIED).flatMap(([reason, text]) => {
    const kinds = untried.filter(({ why }) => why === reason).map(({ kind }) => kind)
    return kinds.length === 0 ? [] : [`${text}: ${kinds.join(', ')}`]
  })
  const never = sometimes.filter(({ reached }) => !reached).map(({ name }) => name)
  return [
    ...(mutant !== null && counterexample === null ? ['the bug of the mutant was not found'] : []),
    ...(never.length > 0 ? [`never true in any run: ${never.join(', ')}`] : []),
    ...faults,
  ]
}

/** The properties that were selected, but that no run could have broken. */
export const unexercised = ({ properties }: CheckResult): CheckedProperty[] =>
  properties.filter(({ exercised, applies }) => exercised === false && applies !== false)

function extentOf({ strategy, explored: { runs, walks, steps, states, depth } }: CheckResult): string {
  if (strategy === 'replay')
    return runs > 1 ? `the counterexample and ${counted(runs - 1, 'further run')}` : counted(steps, 'step')
  if (depth !== undefined) return `${counted(states, 'distinct state')}, ${counted(steps, 'step')}, depth ${depth}`
  const ofWalks = walks === undefined ? '' : ` and ${counted(walks, 'walk')}`
  return `${counted(runs, 'run')}${ofWalks}, ${counted(steps, 'step')}, ${counted(states, 'distinct state')}`
}

export function renderCheckText(result: CheckResult, options: TextOptions = {}): string {
  const page = new Page(options)
  const { strategy, mutant } = result
  const counterexample = result.counterexample && withMemberNumbers(result.counterexample)
  const how =
    strategy === 'replay' ? strategy : `${strategy} search${strategy === 'exhaustive' ? '' : ` · seed ${result.seed}`}`
  const risks = counterexample === null ? (result.risks ?? []) : []
  const allowed = risks.length === 0 ? [] : [`but ${risks.map(({ text }) => text).join(', and ')}`]
  const lines = [...allowed, ...gapsOf(result)].map(text => ({ text, warning: true }))
  addHeadline(page, { verdict: result.verdict, name: result.name, how, lines })
  page.addTitle(
    result.service,
    `${kindText({ layout: { protocol: result.protocol, count: result.members } })}${mutant === null ? '' : ` · mutant ${mutant}`}`,
  )
  addProperties(page, { ...result, counterexample })
  if (counterexample !== null) {
    if (counterexample.story.length > 0 || counterexample.afterFaults !== undefined) addLanes(page, counterexample)
    const operations = clientTable(counterexample)
    if (operations !== null) addTable(page, operations)
    page.addGap()
    addFacts(page, counterexampleFacts(counterexample))
  }
  page.addGap()
  if (result.cost !== undefined) addFacts(page, bugCostFacts(result.cost))
  page.addGap()
  addFacts(page, exploredFacts(result))
  for (const note of result.notes) page.addField('note', note)
  if (result.replay !== undefined) page.addCommand('replay', result.replay)
  if (result.shorten !== undefined) page.addCommand('shorten', result.shorten)
  if (result.reproduce !== undefined) page.addCommand('reproduce', result.reproduce)
  return page.toString()
}

function addProperties(page: Page, { properties: all, counterexample, risks = [] }: CheckResult): void {
  const properties = all.filter(({ applies }) => applies !== false)
  const { paint, glyphs } = page
  if (counterexample !== null) {
    page.addText(`${glyphs.verdict.fail} ${counterexample.property}`, 2, paint.bad)
    page.addText(counterexample.message, 4)
    const risk = risks.find(({ property }) => property === counterexample.property)
    if (risk !== undefined) page.addText(`the settings allow it: ${risk.why}`, 4)
    if (counterexample.help !== '') page.addText(`help: ${counterexample.help}`, 4)
    return
  }
  const width = Math.max(LABEL - 1, ...properties.map(({ name }) => name.length).filter(length => length <= 20))
  for (const { name, outcome, text, exercised } of properties) {
    const addRow = (mark: string, words: string, style = (line: string): string => line): void => {
      const head = page.safe(`  ${mark} ${padEnd(name, width)} `)
      const indent = displayWidth(head)
      if (indent > COLUMNS / 2) return page.addText(`${mark} ${name} ${words}`, 2, style)
      for (const [i, line] of wrap(page.safe(words), COLUMNS - indent).entries())
        page.addLine(i === 0 ? `  ${style(head.trimStart() + line)}` : ' '.repeat(indent) + style(line))
    }
    const risk = risks.find(({ property }) => property === name)
    if (risk !== undefined) {
      addRow('!', risk.text, paint.warn)
      page.addText(risk.why, 6)
      if (risk.command !== undefined) page.addCommand('    see how', risk.command)
    } else if (outcome === 'holds') {
      addRow(glyphs.verdict.pass, text)
    } else {
      addRow('-', `not ${exercised === false ? 'exercised' : 'checked'}: ${text}`, paint.faint)
    }
  }
}

const UNFINISHED = {
  stopped: 'the shortening was stopped by --time or Ctrl-C',
  limit: 'the shortening reached its limit of work',
} as const

export function counterexampleFacts(found: Counterexample, isMarked = true): Fact[] {
  const facts: Fact[] = []
  const { story, members, drift, ending, sibling, foundSteps, unfinished } = found
  const folded = story.filter(row => row.folded).length
  const unseen = folded === 0 ? '' : ` and ${folded} that the program does not notice`
  const length = story.length === 0 ? 'no fault is needed' : counted(story.length - folded, 'step') + unseen
  facts.push({
    label: 'counterexample',
    value: foundSteps > story.length && story.length > 0 ? `${length}, shortened from ${grouped(foundSteps)}` : length,
  })
  if (unfinished !== undefined) facts.push({ label: '', value: UNFINISHED[unfinished] })
  const drifting = drift.flatMap((ppm, m) =>
    ppm === 0 ? [] : [`${members[m]} ${Math.abs(ppm) / 10_000}% ${ppm > 0 ? 'fast' : 'slow'}`],
  )
  if (drifting.length > 0) facts.push({ label: 'clocks', value: drifting.join(' · ') })
  for (const [m, status] of ending.entries())
    facts.push({ label: m === 0 ? 'at the end' : '', value: `${members[m]}: ${status}` })
  if (sibling !== null)
    facts.push({ label: `${isMarked && sibling.step > 0 ? '* ' : ''}passes if`, value: sibling.text })
  return facts
}

export function exploredFacts(result: CheckResult): Fact[] {
  const facts: Fact[] = []
  const { counterexample, strategy, reproduction } = result
  const { faults, scope, symmetric = 0 } = result.explored
  const reached = (result.sometimes ?? []).flatMap(one => (one.reached ? [one.name] : []))
  if (reached.length > 0) facts.push({ label: 'reached', value: reached.join(', ') })
  if (strategy !== 'replay') facts.push({ label: 'explored', value: extentOf(result) })
  else if (reproduction !== undefined) facts.push(...reproductionFacts(reproduction, counterexample))
  else if (counterexample === null) facts.push({ label: 'played', value: extentOf(result) })
  if (scope !== undefined) {
    facts.push({
      label: 'scope',
      value: Object.entries(scope)
        .map(([bound, value]) => `${bound}=${value}`)
        .join(', '),
    })
  }
  if (symmetric > 1) facts.push({ label: 'symmetry', value: `${symmetric} members are interchangeable` })
  const isSearched = strategy === 'replay' ? (reproduction?.ordinaryRuns ?? 0) > 0 : strategy !== 'exhaustive'
  if (counterexample !== null || !isSearched) return facts
  facts.push({
    label: 'faults',
    value:
      Object.entries(faults)
        .map(([kind, count]) => `${kind}×${grouped(count)}`)
        .join(', ') || 'none',
  })
  return result.verdict === 'pass' && strategy !== 'replay' ? [...facts, missableFact(result.explored.runs)] : facts
}

/** By the rule of three, n runs miss a bug that shows in 3 of n with a chance of 5%. */
function missableFact(runs: number): Fact {
  const oneIn = Number((runs / 3).toPrecision(1))
  const bug = oneIn < 2 ? 'even a frequent bug' : `a bug that shows in fewer than about 1 of ${grouped(oneIn)} runs`
  return { label: 'can miss', value: `${bug}; to search longer, raise --runs or give --time` }
}

export function renderMutantsText(result: MutantsResult, options: TextOptions): string {
  const page = new Page(options)
  const having = (wanted: string) => result.mutants.filter(({ outcome }) => outcome === wanted)
  addHeadline(page, {
    verdict: result.verdict,
    name: `${result.name}: ${summaryOf(result)}`,
    how: `seed ${result.seed}`,
  })
  const rows = having('found').map(({ id, runs, steps, property }) => [id, grouped(runs), grouped(steps), property])
  if (rows.length > 0) addTable(page, { titles: ['found', 'runs', 'steps', 'breaks'], rows, words: 'last' })
  const sections = [
    ['missed', 'missed', 'this search would not notice these bugs'],
    ['unused', 'without effect', 'no service uses the broken rule'],
    ['untried', 'not tried', 'the search was interrupted'],
  ]
  for (const [outcome, title, aside] of sections) {
    if (having(outcome).length > 0) page.addTitle(title, aside)
    for (const { id, rule, needs, runs } of having(outcome)) {
      page.addText(
        outcome === 'untried' ? id : `${id} (${outcome === 'unused' ? `needs ${needs}` : counted(runs, 'run')})`,
      )
      if (outcome === 'missed' && rule !== id) page.addText(rule, 4, page.paint.faint)
    }
  }
  page.addGap()
  if (result.story !== undefined) page.addCommand('counterexample', result.story)
  return page.toString()
}
