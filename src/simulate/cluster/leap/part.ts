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
