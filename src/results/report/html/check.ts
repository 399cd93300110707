import type { CheckedProperty, CheckResult, Counterexample, MutantsResult } from '../../index.js'
import { bugCostFacts } from '../check/bug-cost.js'
import { clientTable, FAULTS_END, faultText, laterFailureText, shownRows, withMemberNumbers } from '../check/shown.js'
import { counterexampleFacts, exploredFacts, summaryOf } from '../check/text.js'
import { aside, badge, code, facts, figure, folded, header, method, section, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { bars } from '../drawing/row-charts.js'
import { offsetText } from '../format/duration-text.js'
import { counted, grouped } from '../format/numbers.js'
import { kindText } from '../format/service-kind.js'
import { timelineOfCounterexample } from '../timeline/of-counterexample.js'
import { withDecimals } from '../trace/event-words.js'
import { tiles } from './tiles.js'
import { timelineFigure } from './timeline-figure.js'

const OUTCOMES = { holds: 'pass', broken: 'fail', skipped: 'skipped' } as const

export function checkSections(result: CheckResult): Content {
  const { counterexample, protocol, members, mutant, strategy, cost } = result
  const about = `${kindText({ layout: { protocol, count: members } })}${mutant === null ? '' : `, with the mutant ${mutant}`}`
  // A run that breaks a property ends there, so progress was not judged.
  const judged = result.properties.filter(
    ({ name, outcome, applies }) =>
      applies !== false && (counterexample === null || name !== 'progress' || outcome !== 'holds'),
  )
  return [
    header(result.verdict, result.name, summaryOf(result), [about]),
    tilesOfCheck(result, judged),
    counterexample !== null && counterexampleSection(result, counterexample),
    section(
      'Properties',
      table({
        titles: ['', 'property', 'meaning'],
        rows: judged.map(({ outcome, name, text }) => [badge(OUTCOMES[outcome]), name, text]),
      }),
      (result.risks ?? []).map(({ command }) => code(command)),
    ),
    cost !== undefined && section('Cost of the bug', facts(bugCostFacts(cost))),
    method(
      result.reproduce,
      facts([{ label: 'strategy', value: strategy }, ...exploredFacts(result)]),
      result.notes.map(aside),
    ),
  ]
}

function tilesOfCheck({ verdict, counterexample, explored }: CheckResult, judged: readonly CheckedProperty[]): Content {
  const checked = judged.filter(({ outcome }) => outcome !== 'skipped')
  const broken = checked.filter(({ outcome }) => outcome === 'broken').map(({ name }) => name)
  return tiles([
    { label: 'Broken properties', value: `${broken.length} of ${checked.length}`, note: broken.join(', '), verdict },
    counterexample !== null && {
      label: 'Counterexample',
      value: counted(counterexample.story.length, 'step'),
      note: 'The timeline is below.',
    },
    { label: 'Runs explored', value: grouped(explored.runs), note: `with ${counted(explored.steps, 'step')} in all` },
    explored.states > 0 && { label: 'Distinct states reached', value: grouped(explored.states) },
  ])
}

function counterexampleSection({ file, service, replay, shorten }: CheckResult, given: Counterexample): Content {
  const found = withMemberNumbers(given)
  const { story, members, afterFaults } = found
  const shown = shownRows(found)
  const firstLater = shown.find(({ step }) => step > story.length)
  const rows = shown.flatMap((row): Content[][] => {
    const { step, at, member, event, effects } = row
    const fault = faultText(row)
    const cells = [
      `${step}`,
      offsetText(at),
      `${members[member]} ${withDecimals(event)}`,
      html`${effects.join(', ')} ${fault !== null && html`<b>${fault}</b>`}`,
    ]
    return row === firstLater ? [['', '', html`<i>${FAULTS_END}</i>`, ''], cells] : [cells]
  })
  if (afterFaults !== undefined) rows.push(['', '', html`<b>${laterFailureText(found)}</b>`, ''])
  const operations = clientTable(found)
  return section(
    'Counterexample',
    aside(found.help),
    facts(counterexampleFacts(found, false)),
    shown.length > 0 &&
      timelineFigure(
        timelineOfCounterexample(service, found),
        `counterexample-${encodeURIComponent(`${file}-${service}`)}`,
      ),
    operations !== null && figure({ ...operations, finding: operations.title! }, null),
    folded('All steps', table({ titles: ['step', 'time', 'event', 'effects'], rows })),
    folded('The scenario that replays it', code(found.scenario)),
    code(replay),
    code(shorten),
  )
}

export function mutantsSections(result: MutantsResult): Content {
  const found = result.mutants.filter(({ outcome }) => outcome === 'found').sort((a, b) => b.runs - a.runs)
  const others = result.mutants.filter(({ outcome }) => outcome !== 'found')
  return [
    header(result.verdict, result.name, summaryOf(result)),
    section(
      'Not found',
      table({
        titles: ['mutant', 'outcome', 'bug', 'needs'],
        rows: others.map(({ id, outcome, rule, needs }) => [id, outcome, rule, needs]),
      }),
    ),
    found.length > 0 &&
      section(
        'Found',
        figure(
          {
            finding: `The hardest to find is ${found[0].id}, after ${counted(found[0].runs, 'run')}`,
            titles: ['mutant', 'runs', 'steps', 'breaks'],
            rows: found.map(({ id, runs, steps, property }) => [id, grouped(runs), grouped(steps), property]),
          },
          bars(found.map(({ id, runs }) => ({ label: id, value: runs, text: grouped(runs) }))),
        ),
      ),
    method(
      undefined,
      facts([
        {
          label: 'search',
          value: `seed ${result.seed}, at most ${counted(result.runs, 'run')} for each mutant and service`,
          command: result.story,
        },
      ]),
    ),
  ]
}
