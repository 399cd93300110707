import { type AnyBuiltInProtocol, builtIn, type ConfigWarning, type Group } from '../../algorithms/protocols/index.js'
import { type Details, type Label, type Phrase, say, words } from '../../base/diagnostics/index.js'
import { type Distribution, mean, quantile } from '../../base/distributions/index.js'
import { formatDuration } from '../../base/units/index.js'
import type { BuiltInBody } from '../language/protocols.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { type Reading, report, reportWarning } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'
import { type Place, spanOf } from '../text/tree.js'
import { presetWarnings } from './preset-warnings.js'

/** Warnings about the protocol of a service, whose members are `latency` away from each other. */
export function warnOfProtocols(
  root: Root,
  scenario: Scenario,
  s: number,
  latency: Distribution,
  reading: Reading,
): void {
  const entry = root.services[s]
  const { redundancy, members } = scenario.services[s]
  if (entry.value.protocol === null || entry.value.protocol.value.kind === 'own' || !('config' in redundancy)) return
  const { value: body, place } = entry.value.protocol as Located<BuiltInBody>
  const protocol: AnyBuiltInProtocol = builtIn[body.kind]
  if (members.length > 1) {
    for (const [name, { means }] of Object.entries(protocol.settings)) {
      if (means === 'silence') warnOfShortTimeout(body, name, latency, reading)
      if (means === 'attempt') warnOfShortAttempt(body.settings[name] as Located<number>, latency, reading)
    }
  }
  const own = protocol.doubts?.(redundancy.config, groupOf(root, scenario, s)) ?? []
  for (const warning of [...own, ...presetWarnings(protocol, body.settings, scenario, scenario.services[s])]) {
    const at = warning.at === undefined ? place : (body.settings[warning.at]?.place ?? place)
    const { code, message, help = [], losesWrites } = warning
    if (losesWrites) {
      reportWarning(reading, code, at, message, [...help], {
        services: [entry.name],
        families: ['lost-data'],
        lines: [
          { path: ['services', entry.name, 'protocol', redundancy.kind, warning.at!], value: losesWrites.unless },
        ],
      })
    } else report(reading, code, at, message, detailsOf(warning, at, body, root), 'warning')
  }
}

/** An election timeout that the network or the heartbeats are too slow for. */
function warnOfShortTimeout({ settings }: BuiltInBody, name: string, latency: Distribution, reading: Reading): void {
  const { value: distribution, place } = settings[name] as Located<Distribution>
  const heartbeat = settings['heartbeat']?.value as number
  const shortest = distribution.kind === 'uniform' ? distribution.low : quantile(distribution, 0.001)
  const roundTrip = 2 * mean(latency)
  const warn = (code: string, message: Phrase, help: string) =>
    report(reading, code, place, message, { help: [words(help)] }, 'warning')
  if (mean(distribution) <= roundTrip) {
    const message = say`an election timeout of ${formatDuration(mean(distribution))} must be above the round trip of ${formatDuration(roundTrip)}`
    warn('S306', message, 'otherwise votes arrive after the next election has begun')
  } else if (shortest < heartbeat + quantile(latency, 0.99)) {
    const message = say`an election timeout may be ${formatDuration(shortest)}, less than a heartbeat interval and the latency`
    warn('S303', message, 'followers will start elections while the leader is healthy')
  }
}

/** Warns of attempts that are abandoned within two round trips, the minimum time for a decision. */
function warnOfShortAttempt({ value: timeout, place }: Located<number>, latency: Distribution, reading: Reading): void {
  const roundTrips = 4 * mean(latency)
  if (timeout > roundTrips) return
  const message = say`an attempt is abandoned after ${formatDuration(timeout)}, but needs two round trips, ${formatDuration(roundTrips)}`
  const help = [words('attempts are abandoned before they can succeed')]
  report(reading, 'S306', place, message, { help }, 'warning')
}

function groupOf(root: Root, { services, nodes, faults, workloads, horizon }: Scenario, s: number): Group {
  const { id, members } = services[s]
  return {
    service: id,
    members: members.map(n => {
      const { id, clock, disk, failures } = nodes[n]
      const slow = failures.filter(mode => mode.effect === 'slow').map(mode => mode.factor)
      for (const { effect } of faults) if (effect.kind === 'slow' && effect.nodes.includes(n)) slow.push(effect.factor)
      return { id, drift: clock.drift, slowSync: slow.length === 0 ? 0 : Math.max(...slow) * mean(disk.sync) }
    }),
    orders: root.operations
      .filter(({ value }) => value.service?.value === id)
      .map(({ name, value }) => ({
        name,
        kind: value.members !== null ? 'members' : value.propose !== null ? 'propose' : 'other',
        inTime: value.at?.some(time => time.value < horizon) ?? true,
      })),
    hasClients: workloads.some(({ service }) => service === s),
  }
}

function detailsOf(
  { at, help = [], beside = [], instead }: ConfigWarning,
  place: Place,
  body: BuiltInBody,
  root: Root,
): Details {
  const secondary = beside.flatMap(({ setting, order, text }): Label[] => {
    const of =
      setting === undefined
        ? root.operations.find(({ name }) => name === order)?.namePlace
        : body.settings[setting]?.place
    return of === undefined ? [] : [{ span: spanOf(of), text }]
  })
  if (instead === undefined) return { help, secondary }
  const { word, effect } = instead
  if (place.byDefault) return { help: [...help, say`${`${at}: ${word}`} ${effect}`], secondary }
  const suggestion = { text: say`did you mean ${word}?`, edits: [{ span: spanOf(place), replacement: word }] }
  return { help, secondary, suggestion }
}
