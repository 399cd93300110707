import { type FaultBudget, wrongFieldOf } from '../../../algorithms/protocols/index.js'
import { CheckError } from '../check-error.js'
import type { Subject } from '../subject.js'
import { shown } from './contract.js'
import type { Member } from './member.js'

/** Whether a member is down, or has not yet recovered what it lost. */
export const isOut = ({ status, phase }: Member): boolean =>
  status === null || phase === 'ended' || status.recovering === true

/** A member that is out keeps the role in which it crashed. */
const roleOf = (member: Member): string => (isOut(member) && member.crashedAs) || member.status?.role || ''

/** Whether the others must continue while all of these members are down. */
export function tolerates({ down, roles = {} }: FaultBudget, gone: readonly Member[]): boolean {
  const countOf = (role: string): number => gone.filter(member => roleOf(member) === role).length
  return gone.length <= down && Object.entries(roles).every(([role, own]) => countOf(role) <= (own.down ?? down))
}

/** Whether a member keeps nothing across a crash. */
export const forgets = ({ roles, keeps }: FaultBudget, member: Member): boolean =>
  (roles?.[roleOf(member)]?.keeps ?? keeps) === 'nothing'

/** Whether the budget allows a crash of member `m`. Those without a disk crash only as far as it tolerates. */
export function mayCrash({ budget }: Subject, members: readonly Member[], m: number): boolean {
  if (!forgets(budget, members[m])) return true
  const gone = members.filter((member, other) => (other === m || isOut(member)) && forgets(budget, member))
  return tolerates(budget, gone)
}

export const keepsDisks = ({ keeps, roles = {} }: FaultBudget): boolean =>
  keeps === 'disk' && Object.values(roles).every(own => own.keeps !== 'nothing')

export const forbidsCrashes = ({ down, keeps, roles = {} }: FaultBudget): boolean =>
  down === 0 && keeps === 'nothing' && Object.values(roles).every(own => own.keeps !== 'disk')

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const isKept = (keeps: unknown): boolean => keeps === 'disk' || keeps === 'nothing'

export function requireBudget(budget: FaultBudget | undefined): FaultBudget {
  const wrong = wrongFieldOf(budget)
  if (wrong !== null) {
    throw new CheckError(
      `\`budget\` returned ${shown(budget)}, which has no valid \`${wrong}\``,
      "return for example { down: 1, keeps: 'disk', drift: null }",
    )
  }
  const { down, roles = {} } = budget!
  const fits = ([key, value]: [string, unknown]): boolean =>
    key === 'down' ? Number.isInteger(value) && Number(value) >= 0 : key === 'keeps' && isKept(value)
  const isValid = isObject(roles) && Object.values(roles).every(own => isObject(own) && Object.entries(own).every(fits))
  if (!isValid) {
    throw new CheckError(
      `\`budget\` returned ${shown(roles)} as \`roles\``,
      'give `down` or `keeps` by the role in `status`, such as { master: { down: 0 } }',
    )
  }
  const above = Object.keys(roles).find(role => roles[role].down! > down)
  if (above === undefined) return budget!
  throw new CheckError(
    `\`budget\` lets more members of the role ${shown(above)} be down than its own \`down\`, which is ${down}`,
    '`down` counts the members of all roles together; raise it',
  )
}

/** A role may occur only after faults. So one that a run without faults lacks is refused only if it resembles another. */
export function requireKnownRoles({ roles = {} }: FaultBudget, members: readonly Member[]): void {
  const seen = members.map(roleOf)
  const stemOf = (role: string): string => role.toLowerCase().replace(/s$/, '')
  for (const role of Object.keys(roles).filter(role => !seen.includes(role))) {
    const meant = seen.find(other => stemOf(other) === stemOf(role))
    if (meant !== undefined) {
      throw new CheckError(
        `\`budget\` names the role ${shown(role)}, which no member has`,
        `did you mean ${shown(meant)}?`,
      )
    }
  }
}
