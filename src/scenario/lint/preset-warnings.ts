import type { AnyBuiltInProtocol, ConfigWarning } from '../../algorithms/protocols/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import { formatDuration } from '../../base/units/index.js'
import type { ParsedSettings } from '../language/protocol-settings.js'
import type { Scenario, Service } from '../scenario.js'

/** Warnings that apply to every preset: about its voters, and about settings that no recording covers. */
export function presetWarnings(
  protocol: AnyBuiltInProtocol,
  parsed: ParsedSettings,
  scenario: Scenario,
  service: Service,
): ConfigWarning[] {
  const { id, redundancy, members } = service
  const voters = ('config' in redundancy && protocol.voters?.(redundancy.config).map(m => members[m])) || []
  return [...evenVoters(id, voters.length), ...crowdedZone(scenario, id, voters), ...unrecorded(protocol, parsed)]
}

function evenVoters(id: string, n: number): ConfigWarning[] {
  if (n === 0 || n % 2 === 1) return []
  const help = [words(`${n} voters tolerate no more failures than ${n - 1}; use ${n - 1} or ${n + 1}`)]
  return [{ code: 'S304', message: say`${id} has ${n} voters, whose majority is ${n / 2 + 1}`, help }]
}

/** A scenario with a single zone does not expect to survive its loss. */
function crowdedZone({ nodes, domains }: Scenario, id: string, voters: readonly number[]): ConfigWarning[] {
  if (voters.length < 2 || domains.filter(({ kind }) => kind === 'zone').length < 2) return []
  const zoneOf = (d: number): number => (d < 0 || domains[d].kind === 'zone' ? d : zoneOf(domains[d].parent))
  const zones = voters.map(n => zoneOf(nodes[nodes[n].pod?.home ?? n].domain))
  const votersIn = (zone: number): number => zones.filter(other => other === zone).length
  const zone = zones.find(zone => zone >= 0 && 2 * votersIn(zone) >= voters.length)
  if (zone === undefined) return []
  const message = say`zone ${domains[zone].id} has ${votersIn(zone)} of the ${voters.length} voters of ${id}`
  return [
    {
      code: 'S332',
      message,
      help: [words('without this zone no majority is left; spread the voters over three zones')],
    },
  ]
}

function unrecorded({ preset, settings }: AnyBuiltInProtocol, parsed: ParsedSettings): ConfigWarning[] {
  if (preset === undefined) return []
  return Object.entries(preset.recorded).flatMap(([at, [least, most]]): ConfigWarning[] => {
    const value = parsed[at]?.value as number
    if (value >= least && value <= most) return []
    const shown = (one: number): string => (settings[at].is === 'duration' ? formatDuration(one) : String(one))
    const range = least === most ? shown(least) : `${shown(least)} to ${shown(most)}`
    const message = say`${at} is ${words(`${shown(value)}, and ${preset.product} ${preset.version} was recorded with ${range}`)}`
    return [{ code: 'S330', at, message, help: [words('the same rules apply, but no recording confirms the result')] }]
  })
}
