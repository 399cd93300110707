/** The words of the rows that add up several causes. */
import { sum } from '../../../base/numerics/index.js'
import { type CauseRow, failingOverIn, type ServiceResult, shownCauseRows, type Trouble } from '../../index.js'
import { counted } from '../format/numbers.js'
import { type CauseGroup, causeGroups, labelOf, type Word } from './causes.js'

/** A row of causes: a single one, or a sum. */
export interface ShownRow extends CauseGroup {
  readonly members: readonly CauseGroup[]
}

/** A list with room for more rows than this is a list of details, in which the largest causes all stand alone. */
const SHORT_LIST = 10

/**
 * The causes of a service's downtime by what would fix them, the largest first.
 *
 * @param room the number of rows that the list may have
 */
export function rowsOfCauses(service: Pick<ServiceResult, 'causes' | 'equalCauses'>, room = 0): ShownRow[] {
  return shownCauseRows(causeGroups(service), room > SHORT_LIST ? room : 0).map(row =>
    row.members.length === 1 && row.trouble !== 'people'
      ? { ...row.members[0], members: row.members }
      : sumOfCauses(row),
  )
}

export function sumOfCauses({ trouble, members, downtime }: CauseRow<CauseGroup>): ShownRow {
  const isOfPeople = trouble === 'people'
  const names = [...new Set(members.map(cause => nameOf(cause, trouble)))]
  const words = [titleOf(trouble, members, names.length), ...someOf(names)]
  return {
    id: members[0].id,
    label: labelOf(words),
    words,
    members,
    ids: isOfPeople ? [] : members.flatMap(({ ids }) => ids),
    parts: [],
    singlePoint: !isOfPeople && members.every(({ singlePoint }) => singlePoint),
    downtime,
    crew: 0,
    outages: isOfPeople ? 0 : sum(members.map(({ outages }) => outages)),
  }
}

/** These troubles happen to parts. Others are counted by their faults or operations. */
const OF_PARTS: readonly Trouble[] = ['hangs', 'exits', 'pod-exits', 'crashes', 'providers']

/** The name from the file by which a row lists a cause. */
function nameOf({ id, fault, operation, label }: CauseGroup, trouble: Trouble): string {
  if (fault === undefined) {
    if (trouble === 'rollouts') return operation!.of!
    return failingOverIn(id, label) ?? (id.startsWith('operations/') ? id.slice('operations/'.length) : label)
  }
  const isUnnamed = fault.name === fault.effect
  if (fault.strikes === 'domain' && isUnnamed) return fault.parts.length === 1 ? fault.parts[0] : fault.kind
  return OF_PARTS.includes(trouble) || isUnnamed ? fault.kind || fault.parts[0] : fault.name
}

/** A node that fails in two ways counts once. */
const nodesIn = (members: readonly CauseGroup[]): string =>
  counted(new Set(members.flatMap(({ fault }) => fault!.parts)).size, 'node')

function titleOf(trouble: Trouble, members: readonly CauseGroup[], count: number): string {
  switch (trouble) {
    case 'failovers':
    case 'rollouts':
      return `${trouble} of ${counted(count, 'service')}`
    case 'hangs':
    case 'crashes':
      return `${trouble} of ${nodesIn(members)}`
    case 'exits':
      return `process exits on ${nodesIn(members)}`
    case 'pod-exits':
      return `failing pods of ${counted(count, 'service')}`
    case 'drains':
      return 'drains of nodes'
    case 'providers':
      return `outages of ${counted(count, 'provider')}`
    case 'releases':
      return counted(count, 'bad release')
    case 'incidents':
      return `${counted(count, 'kind')} of incidents`
    case 'restores':
      return 'restores of erased data'
    case 'domains':
      return 'failures of zones or domains'
    case 'network':
      return counted(members.length, 'network fault')
    case 'people':
      return 'waits for people'
    case 'maintenance':
      return 'planned maintenance'
    case 'node-faults':
    case 'other':
      return `${counted(members.length, 'fault')} of nodes`
  }
}

/** ` (a, b, c)`, or ` (a, b, …)` for more. */
function someOf(names: readonly string[]): Word[] {
  const shown = names.length > 3 ? names.slice(0, 2) : names
  const listed = shown.flatMap((name, i): Word[] => (i === 0 ? [{ name }] : [', ', { name }]))
  return [' (', ...listed, shown.length < names.length ? ', …)' : ')']
}
