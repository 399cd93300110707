/** Kinds of outages of a scenario, computed from the sizes of groups. This is fast enough for every study. */

export { namedFault, ofDomains, ofNodes } from '../causing-fault.js'
export { resyncOf } from '../replication/awaited.js'
export { IndependentMembers } from '../shards/independent-members.js'
export { poisson, victimsLeft } from '../shocks/counts.js'
export { askedBy, inSeries, neededBy } from '../structure/needed.js'
export { type SinglePoints, singlePointsOfAny } from '../structure/single-points.js'
export { absencesOf, machineOf } from './absences.js'
export { lifeBeyondTrials, shareOfHoursIn } from './calendar.js'
export { atLeast, type ShareAndRate } from './chance.js'
export type { OutageKind } from './outage-kind.js'
export { OutageKinds } from './outage-kinds.js'
export { chanceOf, isLostForGood, lateLife } from './within-horizon.js'
