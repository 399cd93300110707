import { operand, shellCommand } from '../../../base/diagnostics/index.js'
import { type Calendar, describeCalendar, formatDuration, printAvailability } from '../../../base/units/index.js'
import type { ExpectationResult, RunResult, ServiceResult, Timeline, WorstOutage } from '../../index.js'
import { type Content, html } from '../drawing/markup.js'
import { offsetText } from '../drawing/time-ticks.js'
import { decisive, observed, shortfall } from '../format/expectation.js'
import { availabilityInterval, counted, duration, grouped, percent } from '../format/numbers.js'
import { availabilityFacts, detectorFacts, outageFacts, workloadFacts } from '../run/facts.js'
import { failoverFacts, waitLines } from '../run/failover-facts.js'
import { fidelityLine } from '../run/fidelity.js'
import { healthFacts } from '../run/health-facts.js'
import { worstParts } from '../run/ranking.js'
import { sampledFacts } from '../run/sampled-facts.js'
import { callFacts, goodputFacts, memberRows, trafficFacts } from '../run/traffic-facts.js'
import { aside, badge, code, facts, figure, folded, grid, header, method, notes, section, table } from './blocks.js'
import {
  availabilityChart,
  brokenChart,
  budgetChart,
  causeCharts,
  chargeChart,
  longestChart,
  monthsChart,
  pointText,
  quantileChart,
} from './run-charts.js'
import { timelineFigures } from './timeline-figure.js'

/** Further services appear only in charts of all services, and in tables. */
const MOST_CHARTED = 12

export function runSections(result: RunResult, timelines: readonly Timeline[]): Content {
  const { scenario, trials, expectations, workloads } = result
  const services = byInterest(result.services, decisive(expectations))
  const failing = services.filter(({ downtime }) => downtime > 0).slice(0, MOST_CHARTED)
  const each = (charts: (service: ServiceResult) => Content): Content =>
    failing.map((service, i) =>
      i === 0 ? grid(charts(service)) : folded(`The same for ${service.id}`, grid(charts(service))),
    )
  const nodes = services.length === 0 ? worstParts(result.nodes, MOST_CHARTED) : []
  const watching = timelineFigures(timelines, result.fingerprint)
  const busy = byInterest(
    workloads.filter(({ requests }) => requests > 0),
    decisive(expectations),
  )
  const inTime =
    busy.length > 0
      ? `Workload ${busy[0].id} gets ${pointText(busy[0].unavailability)} of its requests answered in time`
      : ''
  const isAboutRequests =
    busy.length > 0 && (failing.length === 0 || /request|latency|goodput/.test(expectations[0]?.metric ?? ''))
  const nothing = trials.done === 0 ? 'No trial has finished' : 'The scenario has no service'
  const main = isAboutRequests ? inTime : services.length > 0 ? availabilitySentence(services[0]) : nothing
  return [
    header(
      expectations.length === 0 ? null : result.verdict,
      scenario.name,
      `${promisesText(expectations)} ${main}.${isAboutRequests ? '' : riskOf(services[0])}`,
      scenario.description,
    ),
    trials.incomplete &&
      html`<p class="note warning"><b>Incomplete</b> The study was interrupted after ${grouped(trials.done)} of ${counted(trials.asked, 'trial')}.</p>`,
    waitLines(result).map(aside),
    watching.links,
    table({
      titles: ['', 'promise', 'observed [low estimate high]', ''],
      rows: decisive(expectations).map(e => [badge(e.verdict), promiseText(e), observed(e), shortfall(e)]),
    }),
    notes(result.notes.filter(({ severity }) => severity === 'warning')),
    services.length > 0 &&
      section(
        'Availability',
        grid(
          availabilityChart(availabilitySentence(services[0]), services, promised(expectations, 'availability')),
          budgetChart(services),
        ),
      ),
    nodes.length > 0 &&
      section(
        'Availability',
        grid(availabilityChart(`The least available node is ${nodes[0].id}`, nodes, () => undefined)),
      ),
    section('Causes of downtime', each(causeCharts)),
    section(
      'Availability over time',
      each(service => [monthsChart(service, result), brokenChart(service)]),
    ),
    section(
      'Lengths of outages',
      each(({ id, outages }) => [quantileChart('outage', [[id, outages.lengths]]), longestChart(id, outages.worst)]),
    ),
    section('Failovers', each(failoverFigures)),
    section('The worst outage', timelines.length > 0 ? watching.figures : storedOutage(result.worstOutage)),
    busy.length > 0 &&
      section(
        'Requests and latency',
        grid(
          quantileChart(
            'successful request',
            [...busy, ...(result.calls ?? [])].map(({ id, latency }) => [id, latency]),
          ),
          availabilityChart(inTime, busy, promised(expectations, 'request-availability')),
          chargeChart(busy[0]),
        ),
      ),
    section(
      'Detectors',
      grid(
        quantileChart(
          'detection',
          result.detectors.map(({ id, detection }) => [id, detection]),
        ),
      ),
    ),
    section('Variants', variantsHint(result)),
    section('All figures', allFigures(result)),
    method(result.reproduce, methodOf(result)),
  ]
}

type Promised = Pick<ExpectationResult, 'subject' | 'metric' | 'op' | 'threshold' | 'name' | 'text'> & {
  readonly verdict: string
}

export const promiseText = ({ name, text }: Promised): Content =>
  html`${name !== '' && name !== text && `${name}: `}<code>${text}</code>`

/** The subjects of promises come first, in the order of the promises. */
export function byInterest<T extends { readonly id: string }>(all: readonly T[], promises: readonly Promised[]): T[] {
  const subjects = promises.map(({ subject }) => subject)
  const rank = ({ id }: T): number => (subjects.includes(id) ? subjects.indexOf(id) : subjects.length)
  return all.toSorted((a, b) => rank(a) - rank(b))
}

/** The strictest unavailability that is promised for a subject. */
export const promised =
  (all: readonly Promised[], metric: string) =>
  (id: string): number | undefined =>
    all
      .filter(e => e.subject === id && e.metric === metric && e.op.startsWith('>'))
      .map(e => e.threshold)
      .sort((a, b) => a - b)[0]

export function promisesText(all: readonly Promised[]): string {
  const count = (verdict: string): number => all.filter(e => e.verdict === verdict).length
  const some = (n: number, one: string, many: string): string =>
    all.length === 1
      ? `The promise ${one}.`
      : `${n < all.length ? `${n} of ${all.length}` : n === 2 ? 'Both' : `All ${n}`} promises ${n === 1 ? one : many}.`
  if (count('fail') > 0) return some(count('fail'), 'is broken', 'are broken')
  if (count('unknown') > 0) return some(count('unknown'), 'is undecided', 'are undecided')
  if (count('not-solved') > 0) return some(count('not-solved'), 'needs a simulation', 'need a simulation')
  return all.length === 0 ? '' : some(all.length, 'holds', 'hold')
}

function availabilitySentence({ id, unavailability: u, budget }: ServiceResult): string {
  if (u.value === 0)
    return u.high === 0 ? `Nothing in this scenario can take ${id} down` : `No outage of ${id} was seen`
  return `Service ${id} is available ${pointText(u)} of the time${budget === null ? '' : `, and promises ${printAvailability(budget.objective)}`}`
}

/** A mean can keep a promise that many single months break. */
function riskOf(service: ServiceResult | undefined): string {
  const months = service?.months
  return months && months.broken > 0 ? ` It misses that in ${percent(months.broken, months.total)} of months.` : ''
}

/** For a stored result whose trial cannot run again. */
function storedOutage(outage: WorstOutage | undefined): Content {
  if (outage === undefined) return null
  const { service, length, trial, lines, start, omitted } = outage
  const rows = lines.map(({ at, subject, text }) => [offsetText(at - start), `${subject} ${text}`])
  const finding = `${service} is down for ${duration(length)} in trial ${trial}`
  return [
    figure({ finding, titles: ['time', 'event'], rows }, null),
    omitted > 0 && aside(`${counted(omitted, 'more event')} left out.`),
  ]
}

function failoverFigures(service: ServiceResult): Content {
  return [
    quantileChart('failover', [[service.id, service.failover]]),
    facts(failoverFacts(service).map(fact => ({ ...fact, label: fact.label.replace('· ', 'time to ') }))),
  ]
}

/** A run simulates the file without its variants. */
function variantsHint({ text = '', scenario }: RunResult): Content {
  const command = shellCommand(['nines', 'compare', operand(scenario.file), '-o', 'variants.html'])
  return (
    /^variants:/m.test(text) && [
      aside('The scenario has variants. This command compares them in charts:'),
      code(command),
    ]
  )
}

function allFigures(result: RunResult): Content {
  const parts = (title: string, all: RunResult['nodes']): Content =>
    folded(
      title,
      table({
        titles: ['', 'availability', 'failures'],
        rows: worstParts(all, 20).map(part => [
          part.id,
          availabilityInterval(part.unavailability),
          grouped(part.failures),
        ]),
      }),
    )
  return [
    result.services.map(service =>
      folded(
        `Service ${service.id}: ${service.kind}`,
        facts([
          ...availabilityFacts(service, result.scenario),
          ...outageFacts(service, result),
          ...trafficFacts(service),
          ...healthFacts(service),
        ]),
        table({
          titles: ['longest outages', 'trial', 'after', 'charged to'],
          rows: service.outages.worst.map(({ length, censored, trial, start, causes }) => [
            duration(length) + (censored ? ', still open' : ''),
            `${trial}`,
            formatDuration(start),
            causes
              .slice(0, 5)
              .map(({ label }) => label)
              .join(' · ') + (causes.length > 5 ? ' · …' : ''),
          ]),
        }),
        table({ titles: ['member', 'attempts', 'failed', 'busy', 'p50', 'p99'], rows: memberRows(service) }),
      ),
    ),
    result.workloads.map(w => folded(`Workload ${w.id}`, facts([...workloadFacts(w), ...goodputFacts(w)]))),
    (result.calls ?? []).map(c =>
      folded(`Calls ${c.id}`, facts([...workloadFacts(c), ...callFacts(c), ...goodputFacts(c)])),
    ),
    result.detectors.map(d => folded(`Detector ${d.id}`, facts(detectorFacts(d)))),
    parts('Worst nodes', result.nodes),
    parts('Worst domains', result.domains),
  ]
}

export const ASSUMED = {
  label: 'failures',
  value: 'The result is as good as the rates in the scenario. Failures that it does not state do not happen.',
}

function methodOf(result: RunResult): Content {
  const { scenario, trials } = result
  const all = [
    {
      label: 'simulation',
      value: `${counted(trials.done, 'trial')} of ${formatDuration(scenario.horizon)} with seed ${scenario.seed}; ${counted(result.events, 'event')}`,
    },
    { label: 'quiet time', value: fidelityLine(result) },
    ASSUMED,
    {
      label: 'start',
      value:
        scenario.start === 'new' ? 'All parts are new at the start.' : 'Parts have the ages of a system in operation.',
    },
    { label: 'calendar', value: describeCalendar(scenario.calendar as Calendar) },
    ...(result.sampled === undefined ? [] : sampledFacts(result)),
    { label: 'fingerprint', value: `${result.fingerprint}, nines ${result.version}` },
  ]
  return [
    facts(all.filter(({ value }) => value !== '')),
    notes(result.notes.filter(({ severity }) => severity === 'note')),
    folded('The scenario', code(result.text)),
  ]
}
