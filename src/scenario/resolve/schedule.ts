import { hasErrors, say, words } from '../../base/diagnostics/index.js'
import type { ScheduleSection } from '../language/schedule.js'
import type { Service } from '../scenario.js'
import type { Schedule, ScheduleStep } from '../schedule.js'
import { checkedMembers } from '../services/checked-members.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import { spanOf } from '../text/tree.js'
import { type NameIndex, reportUnknownService } from './context.js'

const detailed = ['receive', 'timer', 'write', 'open-session', 'transfer', 'members', 'suspect', 'clock-step'] as const

export function resolveSchedule(
  parsed: ScheduleSection,
  services: readonly Service[],
  { names, nodeIds }: { readonly names: NameIndex; readonly nodeIds: readonly string[] },
  reading: Reading,
): Schedule | null {
  // One error in the members would be repeated for every step.
  if (hasErrors(reading.problems)) return null
  const service = names.services.get(parsed.service.value)
  if (service === undefined) {
    reportUnknownService(reading, names, parsed.service)
    return null
  }
  const { id } = services[service]
  const ids = checkedMembers(services, service, nodeIds)
  const indexOf = ({ value, place }: Reference): number => {
    if (!ids.includes(value)) {
      report(reading, 'S242', place, say`${value} is not a member of ${id}`, {
        help: [say`its members are ${ids.join(', ')}`],
      })
    }
    return Math.max(0, ids.indexOf(value))
  }
  const drift = ids.map(() => 0)
  for (const { name, namePlace, value } of parsed['drift-ppm'])
    drift[indexOf({ value: name, place: namePlace })] = value
  const steps = parsed.steps.map(({ value: step, place }, i): ScheduleStep => {
    if (i > 0 && step.at < parsed.steps[i - 1].value.at) {
      report(reading, 'S242', place, words('this step is earlier than the step before it'), {
        help: [words('list the steps in order of time')],
      })
    }
    const peer = step.from ?? step.transfer ?? step.suspect
    return {
      at: step.at,
      kind: step.do ?? detailed.find(kind => step[kind] !== null)!,
      member: indexOf(step.on),
      peer: peer === null ? undefined : indexOf(peer),
      text: step.receive ?? step.timer ?? undefined,
      nth: step.nth,
      sent: step.sent ?? undefined,
      value: step.write ?? step['clock-step'] ?? undefined,
      session: step.session ?? step['open-session'] ?? undefined,
      ...((step.op ?? step.key ?? step.client) !== null && {
        operation: {
          op: step.op ?? (step.write === null ? 'read' : 'write'),
          key: step.key ?? 'x',
          expected: step.expected ?? 0,
          client: step.client ?? 0,
        },
      }),
      members: step.members?.map(indexOf),
      draws: step.draws,
      optional: step.optional,
      span: spanOf(place),
    }
  })
  const { breaks, properties, draws } = parsed
  return {
    service,
    breaks,
    properties,
    faults: parsed.faults ?? undefined,
    searchedMembers: parsed['searched-members'] ?? undefined,
    lateTimers: parsed.timers === 'late',
    loses: parsed.messages === 'lost',
    drift,
    draws,
    steps,
  }
}
