/**
 * The leap (docs/method/simulation.md#skipping-quiet-time) skips the quiet time of one group of nodes, while faults,
 * other groups and requests continue. Each group has its own connections, so that a leap changes no draw of another.
 * The kernel finds a group's events by their targets, so a leap costs the same among any number of groups. Health
 * checks count as requests, because their duration decides when the next one begins. Tests compare the leap with full
 * simulation in random systems. Under pauses, refusals and cut links it skips only for the protocols in
 * `leap/known-protocols.ts`, which `test/simulate/cluster/leap/faults.long.test.ts` validates against full simulation.
 * The boundaries of a group on pods come from its present hosts (`leap/surroundings.ts`), so whatever else can disturb
 * a settled set must be added there.
 */
import { noteChange } from '../network/beats-ahead.js'
import { CHECK } from '../world/events.js'
import type { Part } from '../world/part.js'
import { beginLeaping, onCheck } from './leap.js'
import { firstGroup, leapPlan } from './plan.js'

/**
 * Skips quiet time in which only heartbeats occur. It uses all other parts. They use only its groups, to draw the
 * heartbeats of a group ahead.
 */
export const leap: Part = {
  name: 'leap',
  plan: leapPlan,
  state: plan => ({ groups: plan.groups.map(group => firstGroup(plan, group)) }),
  tools: () => ({ leapsUntil: Number.POSITIVE_INFINITY, nextVisit: Number.POSITIVE_INFINITY, leapWatcher: null }),
  events: { [CHECK]: (world, event) => onCheck(world, event.target) },
  hooks: {
    start: beginLeaping,
    protocolChanged({ plan, state, now }, s) {
      const g = plan.groupOfService[s]
      if (plan.groups[g].notesChanges) noteChange(state.groups[g], now)
    },
  },
}
