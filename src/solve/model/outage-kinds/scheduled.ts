import { mean } from '../../../base/distributions/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { faultEffect } from '../components/fault-effect.js'
import type { Layout } from '../structure/layout.js'

/**
 * Scheduled faults with their share of a trial. Every trial shows them, and what they do together. It may not show a
 * failure while one of them has taken away the redundancy. They are one set, so that no kind has two of them.
 */
export function scheduledOf(scenario: Scenario, layout: Layout): Component[] {
  const { faults, nodes, horizon } = scenario
  return faults.flatMap(({ id, when, duration, effect, hits }, index): Component[] => {
    if (hits !== undefined) return []
    const does = when.kind === 'at' ? faultEffect(scenario, effect, layout) : null

    // Each occurrence lasts until its slowest node has booted, or until the trial ends.
    const booting = does?.kind === 'stop' && does.pause !== true ? does.nodes : []
    const absence = mean(duration) + booting.reduce((most, n) => Math.max(most, mean(nodes[n].boot)), 0)
    const lengths = when.kind === 'at' ? when.times.map(time => Math.min(absence, horizon - time)) : []
    const within = lengths.filter(length => length > 0)
    if (does === null || within.length === 0) return []

    const time = Math.min(
      horizon,
      within.reduce((sum, length) => sum + length),
    )
    const share = time / horizon
    const rate = within.length / horizon
    return [
      {
        id,
        label: id,
        family: id,
        part: { kind: 'fault', index },
        effect: does,
        meanUp: (horizon - time) / within.length,
        meanDown: time / within.length,
        unavailability: share,
        repairing: share,
        probability: share,
        rate,
        again: 0,
        ageingShare: 1,
        set: -1 - faults.length,
      },
    ]
  })
}
