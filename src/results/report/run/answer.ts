import {
  type ExpectationResult,
  isAbout,
  isAboutData,
  isAboutScenario,
  isContradicted,
  isDecidedByFormula,
  limitsDowntime,
  type Note,
  operand,
  promisesAvailability,
  type RunResult,
  type ServiceResult,
  shellCommand,
  type WorkloadResult,
} from '../../index.js'
import {
  type Blocks,
  type Brief,
  type ExpectationRow,
  type Fact,
  factsBlock,
  type ReportFormat,
} from '../document/blocks.js'
import { formulaLines, observed, shortfall } from '../format/expectation.js'
import { firstOutageLines } from '../format/first-outage.js'
import { availabilityInterval, availabilityValue, counted, duration, durationInterval } from '../format/numbers.js'
import {
  byUrgency,
  FOR_CHECK,
  firstOf,
  LIST_COLUMNS,
  MOST_UNTARGETED,
  QUALIFYING,
  targetsText,
  withFewPasses,
} from './brief.js'
import { explainData, holderOf, isReplicated, losesWrites } from './data-facts.js'
import { explainDurability, lossRisks } from './durability-facts.js'
import { adviceUnder, type Explained, type Explanation, explainService, explainWorkload } from './explanations.js'
import { availabilityText, downtimeIn, periodOf } from './facts.js'
import { dataRisks, failoverDataOf } from './failover-facts.js'
import { pagerAnswer, pagersOf } from './paging.js'
import { rangesLines } from './range-lines.js'
import { operationFacts, reactionFacts } from './reaction-facts.js'
import { missedText, recordFacts } from './record-facts.js'
import { explainRestores, isMostlyOfFailovers } from './restore-facts.js'
import { slaLines } from './sla-facts.js'
import { linesFor, scopeOfRun } from './verdict-scope.js'

type Subject = ServiceResult | WorkloadResult

/** A line of the answer. Its subject is absent for nodes, domains and detectors. */
interface Entry {
  readonly row: ExpectationRow
  readonly subject?: Subject
  readonly target?: ExpectationResult
}

const isWorkload = (subject: Subject): subject is WorkloadResult => 'requests' in subject

/** The first screen of a run: each target, the causes of those that are missed, and what would help. */
export function answerOf(result: RunResult, format: ReportFormat, details: boolean): { blocks: Blocks; brief: Brief } {
  const isIdle = result.services.every(({ downtime }) => downtime === 0)
  if (result.scenario.forCheck && isIdle)
    return { blocks: [], brief: { ...FOR_CHECK, notes: result.notes.filter(isAboutScenario) } }
  const entries = result.expectations.length > 0 ? targetEntries(result) : figureEntries(result)
  const scope = scopeOfRun(result)
  const rows = explained(entries, { result, format, details }).map((row, i) => {
    const { target } = entries[i]
    // A cross-check is about the method. A formula beside an estimate is a second opinion on an open or missed target.
    const isChecked = details || (target !== undefined && target.verdict !== 'pass' && !isDecidedByFormula(target))
    const own = target === undefined ? [] : [...(isChecked ? formulaLines(target) : []), ...firstOutageLines(target)]
    const lines = target === undefined ? [] : [...rangesLines(target, format), ...own]
    const all = [...lines, ...(row.lines ?? []), ...linesFor(scope, target)]
    return all.length === 0 ? row : { ...row, lines: all }
  })
  const shown = new Set(entries.flatMap(({ subject }) => subject ?? []))
  // A target on data says nothing of the availability.
  const timed = new Set(
    entries.flatMap(({ subject, target }) =>
      subject && !isAboutData(target) && !isAbout(target?.metric, 'durability') ? [subject] : [],
    ),
  )
  const others = format === 'text' && !details ? firstOf(othersOf(result, timed), LIST_COLUMNS) : ''
  return {
    blocks: [
      {
        kind: 'expectations',
        valueTitle: 'observed',
        rows: format === 'text' && !details ? withFewPasses(rows) : rows,
      },
      format !== 'html' && factsBlock(recordFacts(result, details)),
      format !== 'html' &&
        factsBlock(pagersOf(result).flatMap((pager, _, all) => pagerAnswer(pager, !details && all.length < 3))),
      factsBlock([...operationFacts(result), ...reactionFacts(result)]),
      others !== '' && factsBlock([{ label: 'no target for', value: others }]),
      format === 'text' && factsBlock(decidingCommand(result)),
    ],
    brief: { notes: result.notes.filter(note => isUrgent(note, shown, result)), closing: closingOf(result) },
  }
}

/** The one command that would decide all targets that more trials can decide. */
function decidingCommand({ expectations, trials, scenario }: RunResult): Fact[] {
  const more = Math.max(0, ...expectations.map(({ moreTrials }) => moreTrials ?? 0))
  if (more === 0 || trials.incomplete) return []
  // Two digits, rounded up.
  let unit = 1
  while (trials.done + more > 100 * unit) unit *= 10
  const count = Math.ceil((trials.done + more) / unit) * unit
  const command = shellCommand(['nines', 'run', operand(scenario.file), '--trials', `${count}`, ...scenario.options])
  return [{ label: 'to decide', value: `run ${counted(count, 'trial')}:`, command }]
}

/** A service and a workload may have the same name, so the metric decides. */
export function subjectOf(target: ExpectationResult, result: RunResult): Subject | undefined {
  const { metric, subject } = target
  if (isAboutData(target)) return holderOf(target, result)
  const isAboutRequests = isAbout(metric, 'requests', 'latency')
  const [workload, service] = [result.workloads, result.services].map((all: readonly Subject[]) =>
    all.find(({ id }) => id === subject),
  )
  if (isAboutRequests) return workload
  if (isAbout(metric, 'minutes')) return workload ?? service
  if (isAbout(metric, 'periods')) return service ?? workload
  return isAbout(metric, 'detector') ? undefined : service
}

function targetEntries(result: RunResult): Entry[] {
  return byUrgency(result.expectations).map(target => ({
    row: { ...target, value: observed(target), why: shortfall(target) },
    subject: subjectOf(target, result),
    target,
  }))
}

const figureEntries = (result: RunResult): Entry[] =>
  mainSubjects(result)
    .slice(0, MOST_UNTARGETED)
    .map(subject => ({ row: { verdict: 'none', name: '', why: '', ...figureOf(subject, result) }, subject }))

/**
 * Workloads, then the services that nothing depends on, then the others; of each, the least available first. Files
 * begin with the service that users call, so that one leads the second group.
 */
export function mainSubjects(result: RunResult): Subject[] {
  const workloads = result.workloads.filter(({ requests }) => requests > 0)
  const services = result.services.filter(
    one => one.readsOf === undefined && (one.downtime > 0 || workloads.length === 0),
  )
  const worstFirst = (all: readonly Subject[]): Subject[] =>
    all.toReversed().sort((a, b) => b.unavailability.value - a.unavailability.value)
  const needed = new Set(result.services.flatMap(({ of = [], dependsOn = [] }) => [...of, ...dependsOn]))
  const outermost = services.filter(({ id }) => !needed.has(id))
  const others = services.filter(service => !outermost.includes(service))
  const entry = outermost.filter(service => service === result.services[0])
  return [...new Set([...worstFirst(workloads), ...entry, ...worstFirst(outermost), ...worstFirst(others)])]
}

/** Faults at given times make an availability depend on the horizon, so the downtime stands for it, or the failover that is most of that. */
export function figureOf(subject: Subject, result: RunResult): { text: string; value: string } {
  const { id, unavailability: u } = subject
  if (isWorkload(subject)) {
    const value = u.value > 0 ? availabilityInterval(u) : 'all requests in time'
    return { text: `request-availability(${id})`, value }
  }
  if (!result.scripted || u.value === 0)
    return { text: `availability(${id})`, value: availabilityText(subject, result) }
  const ofFailovers = subject.kinds?.find(({ kind }) => kind === 'failovers')?.share ?? 0
  if (subject.failover !== null && ofFailovers > 1 / 2)
    return { text: `failover(${id}, p50)`, value: duration(subject.failover.p50) }
  const period = periodOf(result)
  return { text: `downtime of ${id}`, value: durationInterval(downtimeIn(subject, period), period.text) }
}

/** Explains each subject that misses a target, once. If none does, explains the first that has something to explain. */
function explained(entries: readonly Entry[], context: Omit<Explained, 'target'>): ExpectationRow[] {
  const hasMiss = entries.some(({ target }) => target !== undefined && target.verdict !== 'pass')
  const done = new Set<Subject>()
  const printed = new Set<string>()
  const ofData = new Set<Subject>()
  const ofDurability = new Set<Subject>()
  const hasBudget = ({ target }: Entry): boolean => target !== undefined && limitsDowntime(target)
  /** The explanation of a target on data. It is empty if it has been given, and null for any other target. */
  function explainItsData(subject: ServiceResult, target: Entry['target']): Partial<Explanation> | null {
    if (isAbout(target?.metric, 'durability')) {
      if (subject.durability === undefined || ofDurability.has(subject)) return {}
      ofDurability.add(subject)
      return explainDurability(subject.durability, context.format === 'text' && !context.details)
    }
    const restores = subject.durability?.restores
    if (restores && isAbout(target?.metric, 'lost-data') && !isMostlyOfFailovers(subject, restores, target!.metric)) {
      if (ofData.has(subject)) return {}
      ofData.add(subject)
      return explainRestores(restores, target!, subject.lossAdvice)
    }
    if (!isAboutData(target) || !isReplicated(subject)) return null
    const explanation = ofData.has(subject) ? null : explainData(subject, context.result, target!)
    if (explanation === null || explanation.lines.length + explanation.blocks.length === 0) return {}
    if (!isAbout(target!.metric, 'stale-reads')) ofData.add(subject)
    return explanation
  }
  return entries.map((entry, i) => {
    const { row, subject, target } = entry
    const isFirst = done.size + ofData.size + ofDurability.size === 0
    const isWanted = hasMiss ? row.verdict !== 'pass' : isFirst
    if (subject === undefined || !isWanted) return row
    const ofItsData = isWorkload(subject) ? null : explainItsData(subject, target)
    if (ofItsData !== null) return { ...row, ...ofItsData }
    // Its causes are shown once, but each way of counting has its own figures.
    const ofSla = slaLines(subject, target, context.result).filter(line => !printed.has(line))
    for (const line of ofSla) printed.add(line)
    // The error budget belongs under the target that sets it.
    const waits =
      !hasMiss && !hasBudget(entry) && entries.slice(i).some(later => later.subject === subject && hasBudget(later))
    if (done.has(subject) || waits) {
      const blocks = target?.advice && [adviceUnder({ ...context, target })]
      return { ...row, ...(ofSla.length > 0 && { lines: ofSla }), ...(blocks && { blocks }) }
    }
    const explanation: Explanation = isWorkload(subject)
      ? explainWorkload(subject, { ...context, target })
      : explainService(subject, { ...context, target })
    if (explanation.lines.length + explanation.blocks.length === 0) return row
    done.add(subject)
    // The line with the error budget has the same ratio, and the line on a split brain the same words.
    const isRepeated =
      row.verdict === 'fail' &&
      (target?.metric === 'two-at-once' || (target !== undefined && promisesAvailability(target)))
    return { ...row, ...explanation, why: isRepeated ? '' : row.why }
  })
}

/** The figures of everything else. A service that is never down is left out where a workload speaks for it. */
function othersOf(result: RunResult, shown: ReadonlySet<Subject>): string[] {
  const served = new Set(result.workloads.map(({ service }) => service))
  const period = periodOf(result)
  const services = result.services.filter(({ id, downtime }) => downtime > 0 || !served.has(id))
  return [...result.workloads, ...services]
    .filter(subject => !shown.has(subject))
    .sort((a, b) => b.unavailability.value - a.unavailability.value)
    .map(subject => {
      const { id, unavailability: u } = subject
      if (isWorkload(subject)) {
        const latency = subject.latency === null ? '' : ` (p99 ${duration(subject.latency.p99)})`
        return `${id} ${u.value === 0 ? 'all' : availabilityValue(u)} in time${latency}`
      }
      if (u.value === 0) return `${id} no outage`
      if (subject.withoutRepair) return `${id} up for ${availabilityValue(u)} of a trial`
      return result.scripted
        ? `${id} down ${duration(downtimeIn(subject, period).value)} ${period.text}`
        : `${id} ${availabilityValue(u)}`
    })
}

/** Notes on what the intervals may lack. The verdicts allow for all of it, and an open target names its own reason. */
const DOUBTS = ['R401', 'R403', 'R413']
/** Why the trials or side runs may be unable to decide a target. */
const OF_OPEN_TARGETS = ['R415', 'R504']

function isUrgent({ code, severity, services }: Note, shown: ReadonlySet<Subject>, result: RunResult): boolean {
  const { expectations } = result
  // The lines of the record say the same.
  if (code === 'R563') return false
  // Forced failures are only a cross-check where formulas decide.
  if (code === 'R503' && expectations.length > 0 && expectations.every(isDecidedByFormula)) return false
  if (expectations.length > 0 && DOUBTS.includes(code)) return false
  if (expectations.length > 0 && OF_OPEN_TARGETS.includes(code) && expectations.every(one => one.verdict !== 'unknown'))
    return false
  // Few outages of a service say nothing about the requests that a question is about.
  if (code === 'R403' && [...shown].every(isWorkload)) return false
  if (severity === 'note' && !QUALIFYING.includes(code)) return false
  if (severity === 'warning' && restsOnOthers(shown, result)) return true
  const ids = [...shown].map(subject => (isWorkload(subject) ? subject.service : subject.id))
  return services === undefined || services.some(id => ids.includes(id))
}

/** Whether a figure depends on services whose outages are not its own: those that are called, and soft dependencies. */
function restsOnOthers(shown: ReadonlySet<Subject>, { calls = [], expectations }: RunResult): boolean {
  const makesCalls = (subject: Subject): boolean =>
    isWorkload(subject) && calls.some(({ caller }) => caller === subject.service)
  return [...shown].some(makesCalls) || expectations.some(({ metric }) => metric === 'degraded')
}

/** Lost writes, stale writes and split brain, for the lines beside the verdict. */
export function riskLines(result: RunResult): string[] {
  return result.services.flatMap(service => dataRisks(service, result).map(risk => `${service.id}: ${risk}`))
}

/** `lost writes and split brain`; empty if the trials had none. */
export function risksText(result: RunResult): string {
  const { services } = result
  const kinds = [
    services.some(service => lossRisks(service, result).length > 0) && 'lost data',
    services.some(service => losesWrites(service) || failoverDataOf(service)?.stalePromotions) && 'lost writes',
    services.some(({ failoverData }) => failoverData?.staleWrites) && 'stale writes',
    services.some(({ dual }) => dual > 0) && 'split brain',
    services.some(({ id }) => isContradicted(result.notes, id)) && 'failed requests',
  ]
  return kinds.filter(Boolean).join(' and ')
}

function closingOf(result: RunResult): string {
  const risks = risksText(result)
  const missed = result.verdict === 'pass' ? missedText(result.record) : ''
  const targets =
    missed === ''
      ? targetsText(result.expectations) + (result.trials.incomplete ? ' so far' : '')
      : `The model passes, but ${missed}`
  if (risks === '') return targets
  return result.expectations.length === 0
    ? `The trials had ${risks}`
    : `${targets}, ${result.verdict === 'pass' && missed === '' ? 'but ' : ''}with ${risks}`
}
