import {
  type ExpectationResult,
  isAbout,
  isAboutData,
  isAboutScenario,
  isDecidedByFormula,
  type Note,
  operand,
  promisesAvailability,
  type RunResult,
  type ServiceResult,
  shellCommand,
  type WorkloadResult,
} from '../../index.js'
import { type Blocks, type Brief, type Fact, factsBlock, type ReportFormat } from '../document/blocks.js'
import { formulaLines, observed, shortfall } from '../format/expectation.js'
import { firstOutageLines } from '../format/first-outage.js'
import { availabilityInterval, availabilityValue, counted, duration, durationInterval } from '../format/numbers.js'
import { byUrgency, FOR_CHECK, MOST_UNTARGETED, QUALIFYING, targetsText } from './brief.js'
import { explainData, holderOf, isReplicated, losesWrites } from './data-facts.js'
import { explainDurability, lossRisks } from './durability-facts.js'
import { adviceUnder, type Explained, type Explanation, explainService, explainWorkload } from './explanations.js'
import { availabilityText, downtimeIn, periodOf } from './facts.js'
import { dataRisks, failoverDataOf } from './failover-facts.js'
import {
  type ExplainedData,
  type Explainer,
  explainEntries,
  listOthers,
  listRows,
  type ScreenEntry,
} from './first-screen.js'
import { pagerAnswer, pagersOf } from './paging.js'
import { rangesLines } from './range-lines.js'
import { operationFacts, reactionFacts } from './reaction-facts.js'
import { missedText, recordFacts } from './record-facts.js'
import { explainRestores, isMostlyOfFailovers } from './restore-facts.js'
import { slaLines } from './sla-facts.js'
import { scopeOfRun } from './verdict-scope.js'

type Subject = ServiceResult | WorkloadResult

/** The subject of an entry is a service or a workload. */
type Entry = ScreenEntry<Subject, ExpectationResult>

const isWorkload = (subject: Subject): subject is WorkloadResult => 'requests' in subject

/** The first screen of a run: each target, the causes of those that are missed, and what would help. */
export function answerOf(result: RunResult, format: ReportFormat, details: boolean): { blocks: Blocks; brief: Brief } {
  const isIdle = result.services.every(({ downtime }) => downtime === 0)
  if (result.scenario.forCheck && isIdle)
    return { blocks: [], brief: { ...FOR_CHECK, notes: result.notes.filter(isAboutScenario) } }
  const entries = result.expectations.length > 0 ? targetEntries(result) : figureEntries(result)
  const targets = entries.map(({ target }) => target)
  const rows = explainEntries(entries, newExplainer(entries, { result, format, details })).map((row, i) => {
    const lines = targets[i] === undefined ? [] : describeTarget(targets[i], format, details)
    return lines.length === 0 ? row : { ...row, lines: [...lines, ...(row.lines ?? [])] }
  })
  const shown = new Set(entries.flatMap(({ subject }) => subject ?? []))
  // A target on data says nothing of the availability.
  const timed = new Set(
    entries.flatMap(({ subject, target }) =>
      subject && !isAboutData(target) && !isAbout(target?.metric, 'durability') ? [subject] : [],
    ),
  )
  return {
    blocks: [
      listRows(rows, targets, { valueTitle: 'observed', scope: scopeOfRun(result), format, details }),
      format !== 'html' && factsBlock(recordFacts(result, details)),
      format !== 'html' &&
        factsBlock(pagersOf(result).flatMap((pager, _, all) => pagerAnswer(pager, !details && all.length < 3))),
      factsBlock([...operationFacts(result), ...reactionFacts(result)]),
      format === 'text' && !details && listOthers('no target for', othersOf(result, timed)),
      format === 'text' && factsBlock(decidingCommand(result)),
    ],
    brief: { notes: result.notes.filter(note => isUrgent(note, shown, result)), closing: closingOf(result) },
  }
}

function describeTarget(target: ExpectationResult, format: ReportFormat, details: boolean): string[] {
  // A cross-check is about the method. A formula beside an estimate is a second opinion on an open or missed target.
  const isChecked = details || (target.verdict !== 'pass' && !isDecidedByFormula(target))
  return [...rangesLines(target, format), ...(isChecked ? formulaLines(target) : []), ...firstOutageLines(target)]
}

/** The trials that would decide all targets which more trials can decide, rounded up to two digits. */
export function trialsToDecide({ expectations, trials }: RunResult): number {
  const needed = trials.done + Math.max(0, ...expectations.map(({ moreTrials }) => moreTrials ?? 0))
  let unit = 1
  while (needed > 100 * unit) unit *= 10
  return Math.ceil(needed / unit) * unit
}

function decidingCommand(result: RunResult): Fact[] {
  const { expectations, trials, scenario } = result
  if (trials.incomplete || expectations.every(({ moreTrials }) => !moreTrials)) return []
  const count = trialsToDecide(result)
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

/** Explains each subject that misses a target. If none does, explains the first that has something to explain. */
function newExplainer(
  entries: readonly Entry[],
  context: Omit<Explained, 'target'>,
): Explainer<Subject, ExpectationResult> {
  const hasMiss = entries.some(({ target }) => target !== undefined && target.verdict !== 'pass')
  const explainItsData = newDataExplainer(context)
  const printed = new Set<string>()
  /** The causes of a subject are shown once, but each way of counting has its own figures. */
  function takeSlaLines(subject: Subject, target: Entry['target']): string[] {
    const lines = slaLines(subject, target, context.result).filter(line => !printed.has(line))
    for (const line of lines) printed.add(line)
    return lines
  }
  return {
    wants: ({ verdict }, isFirst) => (hasMiss ? verdict !== 'pass' : isFirst),
    explainData: (entry, isWanted) => (isWanted ? explainItsData(entry) : null),
    explain({ row, target }, subject) {
      // The explanation has these lines itself.
      takeSlaLines(subject, target)
      const explanation: Explanation = isWorkload(subject)
        ? explainWorkload(subject, { ...context, target })
        : explainService(subject, { ...context, target })
      if (explanation.lines.length + explanation.blocks.length === 0) return null
      // The line with the error budget has the same ratio, and the line on a split brain the same words.
      const isRepeated =
        row.verdict === 'fail' &&
        (target?.metric === 'two-at-once' || (target !== undefined && promisesAvailability(target)))
      return { ...row, ...explanation, why: isRepeated ? '' : row.why }
    },
    refer({ row, target }, subject) {
      const lines = takeSlaLines(subject, target)
      const blocks = target?.advice && [adviceUnder({ ...context, target })]
      return { ...row, ...(lines.length > 0 && { lines }), ...(blocks && { blocks }) }
    },
  }
}

/** Explains the durability of each service once, and its lost data once. */
function newDataExplainer({
  result,
  format,
  details,
}: Omit<Explained, 'target'>): (entry: Entry) => ExplainedData | null {
  const ofData = new Set<Subject>()
  const ofDurability = new Set<Subject>()
  return ({ row, subject, target }) => {
    if (subject === undefined || target === undefined || isWorkload(subject)) return null
    const bare = { row, isMain: false }
    if (isAbout(target.metric, 'durability')) {
      if (subject.durability === undefined || ofDurability.has(subject)) return bare
      ofDurability.add(subject)
      return { row: { ...row, ...explainDurability(subject.durability, format === 'text' && !details) }, isMain: true }
    }
    const restores = subject.durability?.restores
    if (restores && isAbout(target.metric, 'lost-data') && !isMostlyOfFailovers(subject, restores, target.metric)) {
      if (ofData.has(subject)) return bare
      ofData.add(subject)
      return { row: { ...row, ...explainRestores(restores, target, subject.lossAdvice) }, isMain: true }
    }
    if (!isAboutData(target) || !isReplicated(subject)) return null
    const explanation = ofData.has(subject) ? null : explainData(subject, result, target)
    if (explanation === null || explanation.lines.length + explanation.blocks.length === 0) return bare
    const isMain = !isAbout(target.metric, 'stale-reads')
    if (isMain) ofData.add(subject)
    return { row: { ...row, ...explanation }, isMain }
  }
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
