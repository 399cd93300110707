/** A log has no size in the model, so a member that joins has it at once. A real one copies all data before it can vote. */
import { membersOf } from '../../../algorithms/quorum/index.js'
import { printDuration } from '../../../base/units/index.js'
import type { ScenarioEdit } from '../../../results/index.js'
import { firstQuorums, isWritten, type Scenario } from '../../../scenario/index.js'
import { strikesOn } from '../structure/strikes.js'
import { type Gap, OF_FAILURES, statedBy } from './gap.js'

/** A terabyte takes about so long at 50 MB/s. It is a guess. */
const COPY = '6h'

export function newMemberGaps(scenario: Scenario): Gap[] {
  return scenario.services.flatMap(({ id }, service): Gap[] => {
    const lines = [...linesForSpares(scenario, service), ...linesForAdded(scenario, service)]
    if (lines.length === 0) return []
    const why = `a new member of ${id} copies its data in no time`
    const stated = statedBy(scenario, lines, 'with the time of your copy')
    return [{ id: `${id} copy`, service, families: OF_FAILURES, why, ...stated }]
  })
}

/** A spare gets its vote while its process starts, so that time can stand for the copy. */
function linesForSpares(scenario: Scenario, s: number): ScenarioEdit[] {
  const { replacement, members } = scenario.services[s]
  if (replacement === undefined || strikesOn(scenario, s).length === 0) return []
  return [...new Set(members.map(n => scenario.nodes[n].group))]
    .map(group => ({ path: ['nodes', group, 'process', 'start'], value: COPY }))
    .filter(({ path }) => !isWritten(scenario, path))
}

/** A member that an operation adds is running already, so a pause from that moment on stands for the copy. */
function linesForAdded({ services, nodes, faults, horizon, operations = [] }: Scenario, s: number): ScenarioEdit[] {
  const changes = operations.flatMap(({ service, order, times }) =>
    service === s && order.kind === 'members' ? times.map(time => ({ time, voters: order.members })) : [],
  )
  changes.sort((a, b) => a.time - b.time)
  const added = changes.flatMap(({ time, voters }, i) => {
    const before = changes[i - 1]?.voters ?? membersOf(firstQuorums(services[s])!.commit)
    return voters.filter(m => time < horizon && !before.includes(m)).map(m => ({ time, n: services[s].members[m] }))
  })
  const isPaused = ({ time, n }: (typeof added)[number]): boolean =>
    faults.some(
      ({ when, effect }) =>
        effect.kind === 'pause' && effect.nodes.includes(n) && when.kind === 'at' && when.times.includes(time),
    )
  const unpaused = added.filter(one => !isPaused(one))
  return [...Map.groupBy(unpaused, ({ n }) => nodes[n].id)].map(([id, own]) => ({
    path: ['faults', `${id}-copies`],
    value: `{ at: [${own.map(({ time }) => printDuration(time)).join(', ')}], for: ${COPY}, pause: ${id} }`,
  }))
}
