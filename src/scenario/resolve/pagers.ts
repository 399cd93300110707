/** Resolves detectors with `prometheus`: the alerts that page, and the series that they read. */
import { type BoundAlert, labelOf, type PromRule } from '../../algorithms/alerts/index.js'
import { type PagerConfig, rulesBehind, type ScrapedSeries, usableAlerts } from '../../algorithms/alerts/pager/index.js'
import { listing, type Phrase, say, words } from '../../base/diagnostics/index.js'
import { sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import type { PagerEntry, PrometheusEntry } from '../language/pagers.js'
import type { Pager, SeriesRole } from '../monitoring/pagers.js'
import { scrapeTargetsOf } from '../monitoring/paging.js'
import { inferCounters, inferUp, selectorText, targetLabels } from '../prometheus/infer-series.js'
import { type Counters, counterSeries, labelsFor, type Matchers } from '../prometheus/series-labels.js'
import { isSeverity, withHiddenLabels } from '../prometheus/stored-rules.js'
import type { Scenario } from '../scenario.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import { reportUnknownName } from './context.js'

/** Requests per second of a service without a workload. Ratios do not depend on it. */
const USUAL_RATE = 100
/** A service with more members has no series `up`. */
const MOST_TARGETS = 1000
const MOST_RULES = 2000
/** The alerts that a diagnostic gives reasons for. */
const MOST_LISTED = 4

/** Null after an error. The rest of the scenario must be valid. */
export function resolvePager({ name, value }: Named<PagerEntry>, scenario: Scenario, reading: Reading): Pager | null {
  const ids = scenario.services.map(({ id }) => id)
  const service = ids.indexOf(value.service.value)
  if (service < 0) reportUnknownName(reading, 'service', value.service, ids)
  const body = value.prometheus.value
  const all = body.rules.value.flatMap(file => file.rules)
  const paging = pagingAlerts(all, body, reading)
  if (service < 0 || paging === null) return null
  const needed = neededBy(paging, all)
  noteUse(body, new Set(needed), reading)
  const rules = needed.map(withHiddenLabels)
  const scraped = seriesOf(body, rules, scenario, service)
  if (scraped === null) {
    const message = say`no series of ${name} fit its selectors: they contradict themselves, or match the same requests`
    const help = [say`${'errors'} or ${'good'} must match a part of ${'total'}, or be another metric`]
    report(reading, 'S275', (body.errors ?? body.good ?? body.total ?? body.up ?? body.rules).place, message, { help })
    return null
  }
  const asked = sum(scenario.workloads.flatMap(workload => (workload.service === service ? [workload.rate] : [])))
  const whole: PagerConfig = {
    rules,
    series: scraped.series,
    rate: body.rate ?? (asked || USUAL_RATE),
    counters: body.counters,
    scrapeInterval: body.scrape_interval,
    evaluationInterval: body.evaluation_interval,
    groupWait: body.group_wait,
    groupInterval: body.group_interval,
  }
  const usable = usableAlerts(whole)
  const leftOut = usable.leftOut.map(({ index, reason }) => ({ name: rules[index].name, reason }))
  const lacksSeries = usable.leftOut.some(one => one.lacksSeries)
  reportLeftOut(name, body, { ...scraped, leftOut, lacksSeries, used: usable.used }, reading)
  if (usable.used.length === 0) return null
  const read = new Set(usable.used.flatMap(({ reads }) => reads))
  const series = scraped.series.filter((_, i) => read.has(i))
  const usedAlerts = usable.used.map(({ rule }) => rule)
  return {
    id: name,
    service,
    config: { ...whole, rules: neededBy(usedAlerts, rules), series },
    offsets: {
      ...(body.scrape_offset !== null && { scrape: body.scrape_offset }),
      ...(body.evaluation_offset !== null && { evaluation: body.evaluation_offset }),
    },
    memory:
      Math.max(
        ...usable.used.map(({ lookBack, interval, rule }) => lookBack + interval + rule.for + rule.keepFiringFor),
      ) +
      whole.scrapeInterval +
      whole.groupWait +
      whole.groupInterval,
    minOutage: value['min-outage'],
    mapping: scraped.mapping.filter(({ role }) =>
      series.some(({ of }) => (role === 'up') === (typeof of === 'number')),
    ),
    leftOut,
    tickets: all.flatMap(rule => (rule.kind === 'alert' && !paging.includes(rule) ? [rule.name] : [])),
  }
}

/** The alerts and the recording rules behind them, in the order of `all`. */
function neededBy(alerts: readonly PromRule[], all: readonly PromRule[]): PromRule[] {
  const needed = new Set(alerts.flatMap(alert => rulesBehind(all, alert)))
  return all.filter(rule => needed.has(rule))
}

/** Which rules of a file are needed is known only when all files have been read. */
function noteUse({ rules: files, page }: PrometheusEntry, needed: ReadonlySet<PromRule>, reading: Reading): void {
  const labels = page !== null && 'labels' in page.value ? page.value.labels : []
  const chosenBy = labels.map(({ name, value }) => ({ name, value }))
  for (const file of files.value) {
    const rules = file.rules.flatMap((rule, r) => (needed.has(rule) ? [r] : []))
    if (file.path !== null) reading.readFile(file.path.text, file.path.place.source.file, { rules, chosenBy })
  }
}

const MOST_NAMED = 8
const PAGE = /^(page|critical)/i
const TICKET = /^(ticket|warn|info|notice|minor|low|none|debug)/i

function pagesByDefault({ labels }: PromRule): boolean {
  const severities = Object.entries(labels).flatMap(([name, value]) => (isSeverity(name) ? [value] : []))
  return severities.some(one => PAGE.test(one)) || !severities.some(one => TICKET.test(one))
}

function pagingAlerts(all: readonly PromRule[], { rules, page }: PrometheusEntry, reading: Reading): PromRule[] | null {
  const refuse = (message: Phrase, help: Phrase): null => {
    report(reading, 'S276', (page ?? rules).place, message, { help: [help] })
    return null
  }
  if (all.length > MOST_RULES)
    return refuse(say`there are more than ${MOST_RULES} rules`, words('name only the files for this service'))
  if (all.some(({ interval }) => interval !== null && interval < SECOND))
    return refuse(say`a group of rules has an ${'interval'} below a second`, words('write `1s` or more'))
  const alerts = all.filter(({ kind }) => kind === 'alert')
  if (alerts.length === 0) {
    return refuse(
      words('there are only recording rules'),
      say`list the file with the alerts too: ${'rules: [a.yaml, b.yaml]'}`,
    )
  }
  const names = [...new Set(alerts.map(({ name }) => name))]
  const chosen = page?.value
  if (chosen !== undefined && 'names' in chosen) {
    const unknown = chosen.names.filter(({ value }) => !names.includes(value))
    for (const ref of unknown) reportUnknownName(reading, 'alert', ref, names)
    // A page and a ticket may share a name.
    const named = (name: string): PromRule[] => {
      const same = alerts.filter(alert => alert.name === name)
      return same.some(pagesByDefault) ? same.filter(pagesByDefault) : same
    }
    return unknown.length > 0 ? null : chosen.names.flatMap(({ value }) => named(value))
  }
  const paging = alerts.filter(
    rule =>
      chosen?.labels.every(({ name, value }) => value.includes(labelOf(rule.labels, name))) ?? pagesByDefault(rule),
  )
  if (paging.length > 0) return paging
  const message = words(chosen === undefined ? 'all alerts have the severity of a ticket' : 'no alert has these labels')
  return refuse(
    say`${message}, so none pages`,
    say`name those that do with ${'page'}; the alerts are ${listing(names.slice(0, MOST_NAMED), 'and')}${words(names.length > MOST_NAMED ? ', among others' : '')}`,
  )
}

interface Scraped {
  readonly series: readonly ScrapedSeries[]
  readonly mapping: Pager['mapping']
}

function seriesOf(body: PrometheusEntry, rules: readonly PromRule[], scenario: Scenario, s: number): Scraped | null {
  const service = scenario.services[s]
  const { kind, indices } = scrapeTargetsOf(service, s)
  const names = [service.id, ...new Set(service.members.map(n => scenario.nodes[n].group))]
  const written = (role: SeriesRole): Matchers | undefined => body[role]?.value?.matchers
  const roles = ['errors', 'good', 'total'] as const
  const given: Counters = Object.fromEntries(roles.flatMap(role => (written(role) ? [[role, written(role)]] : [])))
  const inferred = inferCounters(rules, names)
  const isComplete = Object.keys(given).length > 1
  const counters = isComplete
    ? given
    : { ...(given.errors || given.good ? { total: inferred.total } : inferred), ...given }
  const selectors = roles.flatMap(role => (counters[role] === undefined ? [] : [counters[role]]))
  const target = targetLabels(selectors, rules, names)
  const up = written('up') ?? inferUp(rules, target, names)
  const usual = { job: service.id, ...target }
  const series = counterSeries(counters, usual)
  const upLabels =
    up &&
    labelsFor(
      up.filter(({ label }) => label !== 'instance'),
      { ...targetLabels([up], rules, names), ...usual },
    )
  if (series === null || (up !== null && upLabels === null)) return null
  const instances = indices.length > MOST_TARGETS ? [] : indices.map(i => scenario[`${kind}s`][i].id)
  if (upLabels !== null) series.push(...instances.map((instance, of) => ({ labels: { ...upLabels, instance }, of })))
  const mapping = [...roles.map(role => [role, counters[role]] as const), ['up', up] as const].flatMap(
    ([role, found]) =>
      found ? [{ role, selector: selectorText(found), isInferred: written(role) === undefined }] : [],
  )
  return { series, mapping }
}

function reportLeftOut(
  name: string,
  { rules }: PrometheusEntry,
  {
    mapping,
    leftOut,
    lacksSeries,
    used,
  }: Scraped & Pick<Pager, 'leftOut'> & { readonly lacksSeries: boolean; readonly used: readonly BoundAlert[] },
  reading: Reading,
): void {
  if (leftOut.length === 0) return
  const others = leftOut.slice(MOST_LISTED).map(one => one.name)
  const series = mapping.map(({ role, selector }) => `${role}: ${selector}`).join('; ')
  const keys = say`${'errors'} or ${'good'}, ${'total'} and ${'up'}`
  const help = [
    ...leftOut.slice(0, MOST_LISTED).map(one => say`${one.name}: ${words(one.reason)}`),
    ...(others.length === 0 ? [] : [say`also ${listing([...new Set(others)], 'and')}`]),
    ...(lacksSeries
      ? [series === '' ? say`name the series of the service under ${keys}` : say`simulated are ${words(series)}`]
      : []),
  ]
  if (used.length === 0) {
    report(reading, 'S277', rules.place, say`no paging alert of ${name} can be evaluated`, { help })
  } else {
    const some = words(`${leftOut.length} of ${leftOut.length + used.length} paging alerts`)
    const message = say`${some} of ${name} ${words(leftOut.length === 1 ? 'is' : 'are')} left out`
    report(
      reading,
      'S362',
      rules.place,
      message,
      { help: [...help, say`${'page'} chooses the alerts that count`] },
      'warning',
    )
  }
}
