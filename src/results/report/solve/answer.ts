import { type Calendar, monthLength, yearLength } from '../../../base/units/index.js'
import {
  isAbout,
  isAboutScenario,
  limitsDowntime,
  limitsLosses,
  type Note,
  promisesAvailability,
  type SolvedExpectation,
  type SolvedService,
  type SolveResult,
  withMetric,
} from '../../index.js'
import { type Blocks, type Brief, type ExpectationRow, factsBlock, type ReportFormat } from '../document/blocks.js'
import { COLUMNS } from '../document/page.js'
import { factor } from '../format/expectation.js'
import { moduleWords } from '../format/heading.js'
import { counted, duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { countedPeriod, countedYearIn } from '../format/service-hours.js'
import { shardsText } from '../format/shards.js'
import { adviceBlock } from '../run/advice.js'
import { inMetricOf } from '../run/advice-figure.js'
import { byUrgency, FOR_CHECK, firstOf, LIST_COLUMNS, MOST_UNTARGETED, QUALIFYING, targetsText } from '../run/brief.js'
import { explainSolvedDurability, untargetedDurability } from '../run/durability-facts.js'
import { type Explainer, explainEntries, listOthers, listRows, type ScreenEntry } from '../run/first-screen.js'
import { shownTargets } from '../run/maintenance.js'
import { withProviderRemark } from '../run/provider-remark.js'
import { rangesLines } from '../run/range-lines.js'
import { riskRanking, riskTableOf } from '../run/risks.js'
import { survivalFacts } from '../run/survival.js'
import { scopeOfSolution } from '../run/verdict-scope.js'
import { asCausesOfRun, causesBlock } from './causes.js'
import { changesBlock } from './changes.js'
import {
  downtimeText,
  outagesText,
  type Period,
  shortAvailability,
  solvedShortfall,
  solvedText,
  waitingText,
} from './facts.js'
import { explainLosses, lossFacts } from './losses.js'
import { solvedMaintenanceFacts } from './maintenance.js'
import { chanceText, monthsText, solvedFirstOutageLines, solvedTimeText } from './over-time.js'

const MOST_CAUSES = 3
/** More targets without a formula than this are counted. */
const MOST_UNSOLVED = 4

/** A month where there is an error budget, as in a run. A target on downtime is stated for a year. */
export function periodOf({ scenario, expectations }: SolveResult): Period {
  const metrics = new Set(expectations.map(({ metric }) => metric))
  const calendar = scenario.calendar as Calendar
  return metrics.has('availability') && !metrics.has('downtime')
    ? { text: 'a month', length: monthLength(calendar) }
    : { text: 'a year', length: yearLength(calendar) }
}

/** Missed targets first. Those without a formula say nothing about the system, so they come last. */
export function targetsOf({ expectations }: SolveResult): SolvedExpectation[] {
  const isOpen = ({ verdict }: SolvedExpectation): number => Number(verdict === 'not-solved')
  return byUrgency(expectations).sort((a, b) => isOpen(a) - isOpen(b))
}

/** The services that the answer is about: those of the targets, or else those that no other depends on, led by the first of the file. */
export function mainServices(result: SolveResult): SolvedService[] {
  const { services } = result
  const solved = targetsOf(result).filter(({ verdict }) => verdict !== 'not-solved')
  const targeted = solved.flatMap(({ subject }) => services.find(({ id }) => id === subject) ?? [])
  if (targeted.length > 0) return [...new Set(targeted)]
  const needed = new Set(services.flatMap(({ dependsOn = [] }) => dependsOn))
  return services
    .filter(({ id, readsOf }) => !needed.has(id) && readsOf === undefined)
    .sort((a, b) => Number(b === services[0]) - Number(a === services[0]) || b.total - a.total)
    .slice(0, MOST_UNTARGETED)
}

/** `5.6 times the error budget of 4m 19s`; empty without a target on the availability. */
export function budgetText(service: SolvedService, result: SolveResult): string {
  const { id, total } = service
  const targets = shownTargets(result.expectations, [service]).filter(e => e.subject === id && promisesAvailability(e))
  const allowed = Math.min(...targets.map(({ threshold }) => threshold))
  if (targets.length === 0 || allowed === 0) return ''
  const budget = duration(allowed * countedPeriod(service, periodOf(result)).length)
  if (service.wideBounds !== undefined) return `with an error budget of ${budget}`
  const share = total > allowed ? `${factor(total / allowed)} times` : `${percent(total, allowed)} of`
  return `${share} the error budget of ${budget}`
}

/** The first screen of `solve`: each target, the causes of those that are missed, and what would help. */
export function answerOf(
  result: SolveResult,
  format: ReportFormat,
  details: boolean,
): { blocks: Blocks; brief: Brief } {
  if (result.scenario.forCheck)
    return { blocks: [], brief: { ...FOR_CHECK, notes: result.notes.filter(isAboutScenario) } }
  const targets = targetsOf(result)
  const entries = listEntries(result, format)
  const rows = explainEntries(entries, newExplainer(entries, result, format, details))
  const screen = { valueTitle: 'by formulas', scope: scopeOfSolution(result), format, details }
  const table = listRows(
    rows,
    entries.map(({ target }) => target),
    screen,
  )
  const others = result.services
    .filter(service => !entries.some(({ subject }) => subject === service))
    .sort((a, b) => b.total - a.total)
  const figures = others.map(one => `${one.id} ${one.withoutRepair ? firstOutageText(one) : shortAvailability(one)}`)
  const hasTarget = ({ id }: SolvedService): boolean =>
    targets.some(e => e.subject === id && !isAbout(e.metric, 'durability'))
  return {
    blocks: [
      format === 'text' && !details ? { ...table, rows: withFewUnsolved(table.rows) } : table,
      format !== 'html' && factsBlock(untargetedDurability(result)),
      format !== 'html' &&
        listOthers(targets.length === 0 || others.some(hasTarget) ? 'others' : 'no target for', figures),
    ],
    brief: {
      notes: [
        ...result.notes.filter(
          ({ severity, code }) => code !== ESTIMATE.code && (severity === 'warning' || QUALIFYING.includes(code)),
        ),
        ...(result.notes.some(({ code }) => code === ESTIMATE.code) ? [ESTIMATE] : []),
      ],
      closing: targetsText(targets),
    },
  }
}

type Entry = ScreenEntry<SolvedService, SolvedExpectation>

/** The targets, and a figure for each main service that none of them judges. Targets on lost data come before those figures. */
function listEntries(result: SolveResult, format: ReportFormat): Entry[] {
  const main = mainServices(result)
  const targets = targetsOf(result)
  const solved = targets.filter(({ verdict }) => verdict !== 'not-solved')
  const figures = main
    .filter(({ id }) => !solved.some(target => target.subject === id && !limitsLosses(target)))
    .map(subject => ({ row: figureRow(subject), subject }))
  const ofTargets = targets.map(target => {
    const hasCauses = solved.includes(target) && !isAbout(target.metric, 'durability')
    const subject = hasCauses ? main.find(({ id }) => id === target.subject) : undefined
    return { row: targetRow(target, format), target, subject }
  })
  return solved.some(limitsLosses) ? [...ofTargets, ...figures] : [...figures, ...ofTargets]
}

function newExplainer(
  entries: readonly Entry[],
  result: SolveResult,
  format: ReportFormat,
  details: boolean,
): Explainer<SolvedService, SolvedExpectation> {
  const advised = new Set<SolvedService>()
  const findDurability = ({ target }: Entry): SolvedService['durability'] =>
    isAbout(target?.metric, 'durability')
      ? result.services.find(({ id }) => id === target!.subject)?.durability
      : undefined
  return {
    // Formulas leave many targets undecided, and explaining each would fill the screen.
    wants: ({ verdict }, isFirst) => verdict === 'fail' || isFirst,
    explainData(entry) {
      const { row, subject, target } = entry
      if (target !== undefined && limitsLosses(target)) {
        if (subject === undefined || advised.has(subject) || row.verdict === 'pass') return { row, isMain: false }
        advised.add(subject)
        return { row: { ...row, ...explainLosses(subject) }, isMain: true }
      }
      const durability = findDurability(entry)
      if (durability === undefined || format === 'html') return null
      const isFirst = entries.find(other => findDurability(other) === durability) === entry
      if (!isFirst || (row.verdict !== 'fail' && entry !== entries[0])) return null
      return { row: { ...row, ...explainSolvedDurability(durability, format === 'text' && !details) }, isMain: false }
    },
    explain({ row, target }, service) {
      if (service.total === 0 || service.withoutRepair) return null
      const { lines = [], blocks } = explanationOf(service, result, format, details, target)
      return { ...row, lines: [...(row.lines ?? []), ...lines], blocks }
    },
    refer: ({ row }) => row,
  }
}

/** Stands for all notes of this code, whose reasons are in the words of the method. */
const ESTIMATE: Note = {
  code: 'R475',
  severity: 'note',
  message: 'this is an estimate, because formulas simplify waits and idle standbys; `nines run` simulates them',
}

function withFewUnsolved(rows: readonly ExpectationRow[]): ExpectationRow[] {
  const open = rows.filter(({ verdict }) => verdict === 'not-solved')
  if (open.length <= MOST_UNSOLVED) return [...rows]
  const row = { ...open[0], text: counted(open.length, 'target'), name: '', why: 'use `nines run`' }
  return [...rows.filter(one => !open.includes(one)), row]
}

const firstOutageText = ({ firstOutage }: SolvedService): string =>
  firstOutage?.mean ? `fails after ${solvedTimeText(firstOutage.mean)} on average` : 'is not repaired'

export function figureRow(service: SolvedService): ExpectationRow {
  const { id, firstOutage } = service
  if (service.withoutRepair && firstOutage?.mean) {
    const year = firstOutage.yearWithoutOutage
    const lines = year ? [`reliability for a year: ${chanceText(year)}`] : []
    return {
      verdict: 'none',
      text: `first-outage(${id})`,
      name: '',
      value: solvedTimeText(firstOutage.mean),
      why: '',
      lines,
    }
  }
  return { verdict: 'none', text: `availability(${service.id})`, name: '', value: shortAvailability(service), why: '' }
}

const targetRow = (target: SolvedExpectation, format: ReportFormat): ExpectationRow => ({
  ...target,
  value:
    solvedText(target) +
    (target.low !== null && target.low === target.high && target.verdict !== 'unknown' ? ' (exact)' : ''),
  why: solvedShortfall(target),
  lines: [...rangesLines(target, format), ...solvedFirstOutageLines(target)],
})

function explanationOf(
  service: SolvedService,
  result: SolveResult,
  format: ReportFormat,
  details: boolean,
  target?: SolvedExpectation,
): Pick<ExpectationRow, 'lines' | 'blocks'> {
  const { advice, leftOut } = service
  const period = countedPeriod(service, periodOf(result))
  const down = `down ${downtimeText(service, period)}`
  const isBrief = format === 'text' && !details
  const risks = isBrief ? null : riskTableOf(service.id, asCausesOfRun(service), service.total, result)
  const isAsked = withMetric(result.expectations, 'months-broken', service.id).length > 0
  const often = [outagesText(service), isAsked ? '' : monthsText(service)].filter(Boolean)
  const joined = often.join('; ')
  const omitted = details ? leftOut.join('; ') : firstOf(leftOut, LIST_COLUMNS)
  return {
    lines: [
      [down, target === undefined || limitsDowntime(target) ? budgetText(service, result) : '']
        .filter(Boolean)
        .join(', '),
      // Under a target that is met, the lines on what that rests on need the room.
      ...(joined.length <= COLUMNS - 6 ? [joined] : often.slice(0, isBrief && target?.verdict === 'pass' ? 1 : 2)),
      waitingText(service),
      service.wideBounds && result.verdict !== 'unknown'
        ? 'formulas give only this range; `nines run` gives an estimate'
        : '',
      service.shardsDown
        ? (leftOut.length > 0 ? 'at least ' : '') + shardsText(service.shardsDown, periodOf(result))
        : '',
    ].filter(Boolean),
    blocks: [
      risks === null
        ? causesBlock(service, MOST_CAUSES)
        : { kind: 'ranking', ...withProviderRemark(riskRanking(risks), { id: service.id, ...asCausesOfRun(service) }) },
      (!isBrief || target?.verdict === 'pass') && factsBlock(survivalFacts(service, result.services)),
      ...solvedMaintenanceFacts(service, period).map(fact => factsBlock([fact])),
      !details &&
        !result.expectations.some(one => one.subject === service.id && limitsLosses(one)) &&
        factsBlock(lossFacts(service)),
      // The section of the service has all changes. Their figures would mislead where causes are left out.
      advice === undefined
        ? !details && leftOut.length === 0 && changesBlock(service)
        : adviceBlock(
            advice,
            format,
            details,
            advice.before,
            inMetricOf(target, countedYearIn(result, service.id)),
            moduleWords(result.scenario),
          ),
      leftOut.length > 0 && factsBlock([{ label: 'left out', value: omitted }]),
    ],
  }
}
