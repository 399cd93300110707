import { detectorFor } from '../../algorithms/detectors/index.js'
import { traitsFor } from '../../algorithms/protocols/index.js'
import { type Phrase, say, suggest, words } from '../../base/diagnostics/index.js'
import { type Distribution, mean, quantile } from '../../base/distributions/index.js'
import { failuresBy, meanRepair, type RenewalCycle } from '../../base/distributions/renewal/index.js'
import { formatDuration, MINUTE, SECOND, YEAR } from '../../base/units/index.js'
import { isAbout } from '../../results/index.js'
import { thinned } from '../faults/common-causes.js'
import { domainStruck } from '../faults/fault-kinds.js'
import { timeOfAll, timeOfFailure, timeOfFault } from '../faults/fault-time.js'
import type { Nested } from '../language/domains.js'
import { meanRepairOf, upTimeOf } from '../language/failures.js'
import type { MonitorBody } from '../language/monitor.js'
import type { Root } from '../language/root.js'
import type { ServiceEntry } from '../language/services.js'
import { watchersIn } from '../language/watchers.js'
import type { Failing } from '../resolve/domains.js'
import { silenceUntilSuspicion } from '../resolve/warmup.js'
import type { FailureMode, Scenario, Service } from '../scenario.js'
import { presetOf } from '../services/failover-owners.js'
import { classOfDomains } from '../services/link-classes.js'
import { servicesOnGroup } from '../services/on-group.js'
import { firstQuorums } from '../services/service-quorums.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report, reportWarning } from '../shape/reading.js'
import { warnOfShortTrials } from '../targets/periods.js'
import { printText } from '../text/print-tree.js'
import { type MapTree, spanOf } from '../text/tree.js'
import { requestExpectations } from '../traffic/time-only.js'
import { warnOfRetryRules } from './balancer-keys.js'
import { warnOfExceededBudget } from './beyond-budget.js'
import { warnOfCalendar } from './calendar-warnings.js'
import { warnOfCallTimeouts } from './call-timeouts.js'
import { warnOfControllers } from './controller-warnings.js'
import { warnOfCrews } from './crew-warnings.js'
import { warnOfDurability } from './durability-warnings.js'
import { warnOfIdleWarnings } from './failure-warnings.js'
import { warnOfFallbacks } from './fallback-warnings.js'
import { impatientChecks } from './impatient-checks.js'
import { warnOfKeys } from './key-warnings.js'
import { warnOfProtocols } from './protocol-warnings.js'
import { warnOfReplication } from './replication-warnings.js'
import { warnOfRetries } from './retry-warnings.js'
import { warnOfReturningData } from './returning-data.js'
import { warnOfStandbys } from './standby-warnings.js'
import { warnOfStores } from './store-warnings.js'
import { warnOfUnstatedLinks } from './unstated-links.js'
import type { Warn } from './warn.js'
import { warnOfIneffective } from './without-effect.js'
import { warnOfUnusedZones } from './zone-warnings.js'

/** With fewer outages an interval is too wide to be useful. */
const enoughFailures = 30

/** Warns of settings that can run but are probably mistaken. It is called only for scenarios without errors. */
export function warnOfImplausible(root: Root, scenario: Scenario, file: MapTree, reading: Reading): void {
  const warn: Warn = (...parts) => reportWarning(reading, ...parts)
  warnOfLatencies(root, warn)
  linkClasses(root, scenario, reading)
  outsideZones(root, scenario, warn)
  warnOfRepairs(root, warn)
  root.services.forEach((entry, i) => {
    warnOfQuorums(entry, scenario.services[i], warn)
    warnOfProtocols(root, scenario, i, slowest(scenario, scenario.services[i].members), reading)
    const impatient = impatientChecks(scenario, scenario.services[i])
    if (impatient !== null) warn('S316', entry.namePlace, impatient.message, [impatient.help])
    const watch = watchOf(entry)
    if (watch !== null) warnOfSilences(watch, slowest(scenario, scenario.services[i].members), warn)
  })
  watchersIn(root).forEach(({ value }, i) => {
    warnOfSilences(value.watch, slowest(scenario, scenario.detectors[i].members), warn)
  })
  warnOfExceededBudget(root, scenario, reading)
  warnOfControllers(root, scenario, warn)
  warnOfCrews(root, scenario, file, warn)
  warnOfDurability(root, scenario, warn)
  warnOfRetries(root, scenario, warn)
  warnOfFallbacks(root, scenario, warn)
  warnOfRetryRules(root, scenario, warn)
  warnOfKeys(root, scenario, warn)
  warnOfCallTimeouts(root, scenario, warn)
  warnOfIdleWarnings(root, scenario, warn)
  warnOfStandbys(root, scenario, warn)
  warnOfReplication(root, scenario, file, warn)
  warnOfStores(root, scenario, warn)
  warnOfUnusedZones(root, scenario, warn)
  warnOfUnstatedLinks(root, scenario, warn)
  warnOfReturningData(root, scenario, warn)
  warnOfIneffective(root, scenario, warn)
  warnOfLateFaults(root, scenario, warn)
  warnOfCalendar(root, scenario, warn)
  warnOfShortTrials(root, scenario, reading)
  warnOfFewFailures(root, scenario, warn)
}

function warnOfLatencies(root: Root, warn: Warn): void {
  const links = root.network.links.map(value => ({ name: 'links', value }))
  for (const { name, value } of [...root.network.classes, ...links]) {
    const latency = mean(value.latency.value)
    if (latency < SECOND) continue
    const meant = latency % MINUTE === 0 && latency < 1000 * MINUTE ? `${latency / MINUTE}ms` : null
    const help = meant === null ? [] : [say`${`${latency / MINUTE}m`} is minutes; did you mean ${meant}?`]
    warn('S301', value.latency.place, say`a latency of ${formatDuration(latency)} in ${name} is very long`, help)
  }
}

/** Every machine of a region stands in some zone. One that is written into none outlives them all. */
function outsideZones(root: Root, scenario: Scenario, warn: Warn): void {
  const { domains } = scenario
  const failingIn = new Map(
    domains
      .filter(({ kind, parent, failures }) => kind === 'zone' && parent >= 0 && failures.length > 0)
      .map(({ id, parent }) => [domains[parent].id, id] as const)
      .reverse(),
  )
  for (const { name, value } of root.nodes) {
    const region = value.spread === null ? value.in?.find(one => failingIn.has(one.value)) : undefined
    if (region === undefined) continue
    // At worst the group is down with each of the zones.
    const zones = domains.filter(({ kind, parent }) => kind === 'zone' && domains[parent]?.id === region.value)
    const struck = scenario.faults.filter(({ effect }) => zones.includes(domains[domainStruck(effect)]))
    const outages = timeOfAll([
      ...zones.flatMap(({ failures }) => failures.map(mode => timeOfFailure(scenario, mode))),
      ...struck.map(fault => timeOfFault(scenario, fault)),
    ])
    const lines = [{ path: ['nodes', name, 'in'], value: printText(failingIn.get(region.value)!) }]
    warn(
      'S392',
      region.place,
      say`${name} is in no zone of ${region.value}, so no failure of a zone stops it`,
      [say`write ${`in: ${failingIn.get(region.value)}`}, or add ${'spread: zones'}`],
      { services: servicesOnGroup(scenario, name), outages, lines },
    )
  }
}

function linkClasses(root: Root, scenario: Scenario, reading: Reading): void {
  const kinds = [...new Set(scenario.domains.map(domain => domain.kind))]
  const possible = new Set(kinds.flatMap(kind => [`within-${kind}`, `between-${kind}s`]))
  for (const { name, namePlace } of root.network.classes) {
    if (name === 'default' || name === 'clients' || possible.has(name)) continue
    const meant = suggest(name, [...possible])
    const suggestion =
      meant === null
        ? null
        : { text: say`did you mean ${meant}?`, edits: [{ span: spanOf(namePlace), replacement: meant }] }
    report(
      reading,
      'S308',
      namePlace,
      say`link class ${name} is never used, because no domains are of this kind`,
      { suggestion },
      'warning',
    )
    if (meant === null) continue
    reading.doubts.push({
      code: 'S308',
      why: `the link class ${name} is never used; write \`${meant}\` in its place under \`network\`, or remove it`,
    })
  }
}

/** A repair of a thousand years is how a file says that there is none. */
const NEVER_REPAIRED = 1000 * YEAR

function warnOfRepairs(root: Root, warn: Warn): void {
  const check = (what: Phrase, body: Failing) => {
    const place = body.mttr?.place ?? body.repair?.place
    const upTime = upTimeOf(body)
    if (upTime === null || place === undefined) return
    const down = meanRepairOf(body)
    const up = mean(upTime)
    if (!(down > up) || (down >= NEVER_REPAIRED && down < Infinity)) return
    warn(
      'S302',
      place,
      say`the repair of ${what} takes ${formatDuration(down)}, which is longer than its mean up time of ${formatDuration(up)}`,
    )
  }
  const checkAll = (
    kind: string,
    entries: readonly Named<Failing & { readonly failures: readonly Named<Failing>[] }>[],
  ) => {
    for (const { name, value } of entries) {
      check(say`${words(kind)} ${name}`, value)
      for (const failure of value.failures) check(say`${failure.name} of ${words(kind)} ${name}`, failure.value)
    }
  }
  const inside = ({ regions, zones, racks, domains }: Nested) => {
    for (const [kind, entries] of [
      ['region', regions],
      ['zone', zones],
      ['rack', racks],
      ['domain', domains],
    ] as const) {
      checkAll(kind, entries)
      for (const { value } of entries) inside(value)
    }
  }
  inside(root)
  checkAll('node', root.nodes)
}

function warnOfQuorums({ name, namePlace, value }: ServiceEntry, service: Service, warn: Warn): void {
  if (service.sharding !== undefined) {
    const { replicas, needs } = service.sharding
    if (replicas % 2 === 1 || value.needs?.value.kind !== 'majority') return
    return warn('S304', value.needs.place, say`${name} has ${replicas} replicas, whose majority is ${needs}`, [
      say`${`replicas: ${replicas - 1}`} tolerates the same number of failures, ${replicas - needs}`,
    ])
  }
  if (value.protocol !== null && presetOf({ ...service, pods: undefined }) !== null) return
  // A user's protocol, such as chain replication, may need no majority. Only its trait `quorums` says that it does.
  if (service.redundancy.kind === 'own' && traitsFor(service.redundancy)?.quorums === undefined) return
  const n = votersOf(service)
  const commit = firstQuorums(service)?.commit
  if (commit !== undefined && commit.kind !== 'majority') return
  if (n % 2 === 1 || n === 0 || (value.protocol === null && value.needs?.value.kind !== 'majority')) return
  const message = say`${name} has ${n} ${words(n < service.members.length ? 'voters' : 'members')}, whose majority is ${n / 2 + 1}`
  const place = value.protocol?.place ?? value.needs?.place ?? namePlace
  warn('S304', place, message, [say`${n - 1} members tolerate the same number of failures, ${n / 2 - 1}`])
}

/** Number of members that vote. */
function votersOf(service: Service): number {
  const commit = firstQuorums(service)?.commit
  return commit?.kind === 'majority' ? commit.of.length : service.members.length
}

function watchOf({ value }: ServiceEntry): MonitorBody | null {
  const body = value.standby ?? value.protocol?.value ?? null
  if (body !== null && body.kind !== 'own' && 'detector' in body.settings)
    return body.settings as unknown as MonitorBody
  const check = value.balancer?.['health-check'] ?? null
  return check?.kind === 'heartbeats' ? check.watch : null
}

function warnOfSilences({ heartbeat, detector }: MonitorBody, latency: Distribution, warn: Warn): void {
  if (detectorFor(detector.value).memory(detector.value) > 0) return
  const needed = 2 * heartbeat.value + quantile(latency, 0.99)
  const allowed = silenceUntilSuspicion({ heartbeat: heartbeat.value, detector: detector.value })
  if (allowed >= needed) return
  const message = say`a node is suspected after ${formatDuration(allowed)} without a heartbeat, which is less than two intervals and the latency: ${formatDuration(needed)}`
  warn('S303', detector.place, message, [words('one lost or late heartbeat will count as a crash')])
}

/** Members in further places are assumed to be like those in the first. */
const mostPlaces = 12

/** The slowest latency distribution between any two of these nodes; that of the clients' class for fewer than two nodes. */
function slowest({ network, nodes, domains }: Scenario, members: readonly number[]): Distribution {
  const places = [...new Set(members.map(node => nodes[node].domain))].slice(0, mostPlaces)
  const used = new Set<number>(members.length < 2 ? [network.clients] : [])
  for (const a of places) for (const b of places) used.add(classOfDomains({ network, domains }, a, b))
  const distributions = [...used].map(i => network.classes[i].latency)
  return distributions.reduce((slow, distribution) => (mean(distribution) > mean(slow) ? distribution : slow))
}

function warnOfLateFaults(root: Root, { horizon }: Scenario, warn: Warn): void {
  for (const { name, value } of root.faults) {
    for (const time of value.at ?? []) {
      if (time.value < horizon || value.every !== null) continue
      warn(
        'S307',
        time.place,
        say`fault ${name} begins at ${formatDuration(time.value)}, after the horizon of ${formatDuration(horizon)}`,
      )
    }
  }
}

/** So many failures by chance in a trial hardly change its figures. */
const NEGLIGIBLE_FAILURES = 0.001

function warnOfFewFailures(root: Root, scenario: Scenario, warn: Warn): void {
  if (scenario.services.length === 0) return
  // A scenario that is only about requests may have no failures on purpose.
  const { expectations } = scenario
  if (expectations.length > 0 && expectations.length === requestExpectations(scenario).length) return
  // A loss of data is too rare for any number of trials, and the verdict on it points to formulas.
  if (expectations.length > 0 && expectations.every(({ metric }) => isAbout(metric, 'durability'))) return
  // Scheduled faults happen in every trial, so more trials would add no information.
  if (!failsByChance(scenario)) return
  // With a precision, or with targets and no stated number, a run adds trials until it has seen enough.
  if (scenario.precision > 0 || (scenario.defaultTrials !== undefined && expectations.length > 0)) return
  const expected = scenario.trials * failuresPerTrial(scenario)
  if (Math.round(expected) >= enoughFailures) return
  // A scripted fault is the subject of a short run without a target, if hardly any trial has another.
  const isScripted = scenario.faults.some(({ when }) => when.kind === 'at') && expectations.length === 0
  const byChance = scenario.faults.filter(({ when, probability }) => when.kind !== 'at' || probability !== undefined)
  if (isScripted && failuresPerTrial({ ...scenario, faults: byChance }) < NEGLIGIBLE_FAILURES) return
  const message = say`only ${Number(expected.toPrecision(2))} failures are expected in all trials together`
  warn('S305', root.horizon.place, message, [
    say`a useful interval needs ${enoughFailures} or more: use a longer ${words('`horizon`')} or more ${words('`trials`')}`,
  ])
}

function failsByChance({ nodes, domains, faults }: Scenario): boolean {
  return (
    [...domains, ...nodes].some(part => part.failures.length > 0) ||
    faults.some(({ when, probability }) => when.kind !== 'at' || probability !== undefined)
  )
}

function failuresPerTrial({ nodes, domains, faults, horizon, start }: Scenario): number {
  const within = (cycle: RenewalCycle): number =>
    start === 'new' ? failuresBy(cycle, horizon) : horizon / (mean(cycle.life) + meanRepair(cycle))
  // Equal nodes share their failure modes.
  const known = new Map<FailureMode, number>()
  let expected = 0
  for (const part of [...domains, ...nodes.filter(({ pod }) => !pod?.vacant)]) {
    for (const mode of part.failures) {
      if (!known.has(mode)) known.set(mode, within({ life: mode.lifetime, repair: Object.values(mode.repair) }))
      expected += known.get(mode)!
    }
  }
  for (const { when, duration, probability = 1 } of faults) {
    expected +=
      when.kind === 'at'
        ? probability * when.times.filter(time => time < horizon).length
        : within({ life: thinned(when.law, probability), repair: [duration] })
  }
  return expected
}
