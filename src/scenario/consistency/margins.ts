/** How far stale reads and conflicts may be from their rates, where a scenario breaks what those assume. */

import { isAbout } from '../../results/index.js'
import { messagesHit } from '../faults/fault-kinds.js'
import type { Scenario, Service } from '../scenario.js'
import type { DataLoad } from '../services/replication.js'
import { hasPrimary, replicationOf } from '../services/service-shape.js'
import { hasTooManyChoices } from './coordinator.js'

/** The truth is between `less` times the figure, and `more` times the figure plus a share `plus` of the requests. */
interface Margin {
  readonly because: string
  readonly less: number
  readonly more: number
  readonly plus: number
}

/**
 * Widens the bounds of a figure from rates. `because` names the widest margin, and is empty without any.
 *
 * @param all the value of the metric if every request counted
 */
export function withMarginsOfRates(
  scenario: Scenario,
  s: number,
  metric: string,
  [low, high]: readonly [number, number],
  all: number,
): { readonly low: number; readonly high: number; readonly because: string } {
  const margins = marginsOf(scenario, s, isAbout(metric, 'stale-reads'))
  let widened = [low, high]
  for (const { less, more, plus } of margins) widened = [widened[0] * less, widened[1] * more + plus * all]
  const widthOf = ({ less, more, plus }: Margin): number => (more - less) * high + plus * all
  const because = margins.sort((a, b) => widthOf(b) - widthOf(a)).find(one => widthOf(one) > 0)?.because ?? ''
  return { low: widened[0], high: Math.max(high, Math.min(all, widened[1])), because }
}

function marginsOf(scenario: Scenario, s: number, ofReads: boolean): Margin[] {
  const service = scenario.services[s]
  const replication = replicationOf(service)
  const isLed = hasPrimary(service)
  // A primary loses writes in proportion to their number, however they arrive.
  if (isLed && !ofReads) return []
  const margins = replication.load.flatMap(load => ofArrivals(load) ?? [])
  if (ofReads && hasTooManyChoices(replication))
    margins.push({ because: 'the choices among many replicas', less: 0, more: 1, plus: 0 })
  if (isRounded(scenario, service))
    margins.push({ because: 'rounded distributions', less: 1 - ROUNDING, more: 1 + ROUNDING, plus: 0 })
  if (isLed && replication.readFrom === 'primary') return margins
  if (replication.spread === 'uneven')
    margins.push({ because: 'the choices of the balancer', less: 0, more: service.members.length, plus: 0 })
  const plus = ofReads ? lossAmong(scenario, service.members) : 0
  return plus > 0 ? [...margins, { because: 'lost messages', less: 1, more: 1, plus }] : margins
}

/** Random delays, Zipf's law and round robin are computed in steps. Tests find errors below a third of this. */
const ROUNDING = 0.01

function isRounded({ network, nodes }: Scenario, service: Service): boolean {
  const { members } = service
  const { lag, load, spread } = replicationOf(service)
  const delays = [lag, ...network.classes.map(({ latency }) => latency), ...members.map(n => nodes[n].disk.sync)]
  return (
    spread === 'round-robin' ||
    load.some(({ keys }) => keys?.kind === 'zipf') ||
    [...delays, ...load.flatMap(({ work }) => work ?? [])].some(({ kind }) => kind !== 'constant')
  )
}

/** Both figures grow at most with the square of the rate. */
function ofArrivals({ arrivals }: DataLoad): Margin | null {
  if (arrivals === undefined) return null
  const because = 'the times of the requests'
  if (arrivals.kind === 'regular') return { because, less: 0, more: 2, plus: 0 }
  const rates =
    arrivals.kind === 'phases'
      ? arrivals.phases.map(({ rate }) => rate)
      : arrivals.kind === 'profile'
        ? arrivals.pieces.flatMap(({ rate, end }) => [rate, end])
        : [0]
  const spread = rates.reduce((a, b) => Math.max(a, b)) / rates.reduce((a, b) => Math.min(a, b))
  if (spread === 1) return null
  return spread < Infinity
    ? { because, less: 1 / (spread * spread), more: spread * spread, plus: 0 }
    : { because, less: 0, more: 1, plus: 1 }
}

/** At most the share of the messages between these nodes that are lost without a cut. Their writes are late or missed. */
function lossAmong({ network, faults }: Scenario, nodes: readonly number[]): number {
  let loss = Math.max(0, ...network.classes.map(link => (link.name === 'clients' ? 0 : link.loss)))
  for (const { effect } of faults) {
    if (effect.kind !== 'loss' || effect.loss === 1) continue
    const hits = messagesHit(effect, [])!
    if (nodes.some(a => nodes.some(b => a !== b && hits(a, b)))) loss += effect.loss
  }
  return loss
}
