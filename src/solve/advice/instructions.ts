import { inSingular } from '../../base/diagnostics/index.js'
import { sum } from '../../base/numerics/index.js'
import { formatRounded } from '../../base/units/index.js'
import { readLabel } from '../../results/stored-text/index.js'
import type { Described } from './design.js'

/** Changes in the imperative. */

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth']

/** `a seventh`, `an eighth`, `another`. */
export const further = (count: number): string =>
  count > ORDINALS.length ? 'another' : `${count === 8 ? 'an' : 'a'} ${ORDINALS[count - 1]}`

/** `Add a seventh web node`, `Add 2 db nodes (5 in all)`. */
export function addingNodes(group: string, more: number, count: number, remark = ''): string {
  const aside = remark || (more > 1 || count > ORDINALS.length ? `${count} in all` : '')
  return `Add ${more === 1 ? `${further(count)} ${group} node` : `${more} ${group} nodes`}${aside && ` (${aside})`}`
}

/** `, if db holds no data`; empty without groups. */
export const ifWithoutData = (groups: readonly string[]): string =>
  groups.length === 0 ? '' : `, if ${groups.join(' and ')} ${groups.length === 1 ? 'holds' : 'hold'} no data`

const MOST_NAMED = 3

/** `a, b and c`, or `17 services (a, b, c, …)`. */
export function partsText(names: readonly string[], plural: string): string {
  if (names.length > MOST_NAMED) return `${names.length} ${plural} (${namedAmong(names).join(', ')}, …)`
  return names.length === 1 ? names[0] : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
}

/** The names that `partsText` prints. */
export const namedAmong = (names: readonly string[]): string[] => names.slice(0, MOST_NAMED)

const shortened = (length: number, factor: number): string =>
  `${formatRounded(length * factor)} instead of ${formatRounded(length)}`

export const halved = (length: number): string => `in ${shortened(length, 0.5)}`

/** A fault of the file, or a family of failures of nodes or domains, such as `zone: power`. */
export interface FailureName {
  readonly of: 'fault' | 'node' | 'domain'
  readonly family: string
}

function partsOf({ family }: FailureName): [owner: string, name: string] {
  const { part = family, mode = '' } = readLabel(family) ?? {}
  return [part, mode]
}

/** The names from the file that an instruction about a failure has. */
export function namesIn(failure: FailureName): string[] {
  if (failure.of === 'fault') return [failure.family]
  const [owner, name] = partsOf(failure)
  const isOwn = !['crash', 'erase', 'pause', 'power', 'network'].includes(name)
  return [...(failure.of === 'node' ? [owner] : []), ...(isOwn ? [name] : [])]
}

/** @param lengths the mean repair of each part, without its waits */
export function repairingFaster(failure: FailureName, lengths: readonly number[], isRelease: boolean): string {
  const means = new Set(lengths.filter(Number.isFinite).map(Math.round))
  const when = means.size === 1 ? halved([...means][0]) : 'in half the time'
  if (isRelease) return `Roll ${failure.family} back ${when}`
  if (failure.of === 'fault') return `Recover from ${failure.family} ${when}`
  const [owner, name] = partsOf(failure)
  if (failure.of === 'domain') return `Restore ${domainText(owner, name)} ${when}`
  return `Repair ${owner}${name === 'crash' ? '' : ` (${name})`} ${when}`
}

/** `power` is the name of a failure that the file does not name. */
const domainText = (owner: string, name: string): string =>
  `each ${inSingular(owner)}${name === 'power' ? '' : ` (${name})`}`

export function failingLess(failure: FailureName): string {
  if (failure.of === 'fault') return `Make ${failure.family} happen half as often`
  const [owner, name] = partsOf(failure)
  if (failure.of === 'domain') return `Make ${domainText(owner, name)} fail half as often`
  return `Make ${owner} ${name === 'crash' || name === 'pause' ? name : `(${name}) fail`} half as often`
}

/** A detector also acts on the short outages that were over before a person came. */
export function withFailovers(
  { instruction, automates }: Pick<Described, 'instruction' | 'automates'>,
  perYear: (s: number) => number,
): string {
  const count = automates === undefined ? 0 : sum(automates.map(perYear))
  if (count === 0) return instruction
  const rounded = (x: number): number => Number(x.toPrecision(2))
  if (count < 0.95) return `${instruction}, which brings one failover in ${rounded(1 / count)} years`
  return `${instruction}, which brings ${rounded(count)} ${rounded(count) === 1 ? 'failover' : 'failovers'} a year`
}

/** @param figures the new settings, such as `promotion 30s`, or the new lengths */
export const cuttingFailover = (service: string, figures: readonly string[]): string =>
  `Cut the failover of ${service} (${figures.join(', ')})`

/** This change scales the whole failover in the model, so it has lengths and no settings. */
export const failingOverFaster = (service: string, length: number, factor: number, manual = 0): string =>
  cuttingFailover(service, [shortened(length, factor), ...(manual === 0 ? [] : [`manual ${shortened(manual, 0.5)}`])])
