import { listing, say, words } from '../../base/diagnostics/index.js'
import { leaderStruck } from '../faults/fault-kinds.js'
import type { EffectKey, FaultEntry } from '../language/faults.js'
import type { Fault, FaultEffect, Victims } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import type { Place } from '../text/tree.js'

const namingNodes: readonly EffectKey[] = [
  'crash',
  'erase',
  'pause',
  'slow',
  'disk-stall',
  'clock-step',
  'kill-process',
  'stop-process',
  'hang-process',
  'crash-loop',
]

/** The fields `probability` and `hits` of a fault. A probability of 100% is the same as none. */
export function commonCausesOf(
  entry: FaultEntry,
  effect: FaultEffect,
  reading: Reading,
): Pick<Fault, 'probability' | 'hits'> {
  if (reading.broken.has(entry)) return {}
  const { probability, hits } = entry
  if (probability?.value === 0) reportNever('probability', probability.place, reading)
  if (hits !== null) checkHits(hits.value, hits.place, effect, reading)
  return {
    ...(probability !== null && probability.value < 1 && { probability: probability.value }),
    ...(hits !== null && { hits: hits.value }),
  }
}

function reportNever(key: string, place: Place, reading: Reading): void {
  report(reading, 'S255', place, say`this fault never happens, because its ${key} is zero`, {
    help: [words('write a value above zero, or remove the fault')],
  })
}

function checkHits(hits: Victims, place: Place, effect: FaultEffect, reading: Reading): void {
  if (!('nodes' in effect) || leaderStruck(effect) >= 0) {
    report(reading, 'S256', place, say`${'hits'} chooses among nodes, and the effect of this fault names none`, {
      help: [
        'domain' in effect
          ? say`to strike some nodes of a domain, name the domain under ${'crash'}`
          : say`use it with ${listing(namingNodes, 'or')}`,
        say`for a fault that happens only sometimes, write ${'probability'}`,
      ],
    })
  } else if ((hits.kind === 'count' ? hits.count : hits.probability) === 0) {
    reportNever('hits', place, reading)
  } else if (hits.kind === 'count' && effect.nodes.length > 0 && hits.count > effect.nodes.length) {
    const { count } = hits
    const { length } = effect.nodes
    report(reading, 'S256', place, say`this fault hits ${count} nodes, and names only ${length}`, {
      help: [
        say`write at most ${length}`,
        ...(count > 100 ? [] : [say`a probability needs its percent sign: ${`${count}%`}`]),
      ],
    })
  }
}
