/** A route as a service that depends on all that its requests reach, each with its evidence. */
import { entry, guess, type OutputEntry, quoted } from '../entry.js'
import type { TracedNeed } from '../traces/evidence.js'
import { areHarmless, LEAST_FAILURES, NEARLY_ALL, totalOf } from '../traces/failures.js'
import { counted } from '../traces/omissions.js'
import type { TracedPart } from '../traces/parts.js'
import type { TracedRoute } from '../traces/system.js'

export type PartNames = (part: TracedPart) => string

/** Whether failures have shown what a request does without the part. */
export const isDecided = ({ share, absorbed, fatal, misses }: TracedNeed): boolean =>
  share === 0 ||
  (misses === undefined && absorbed + fatal >= LEAST_FAILURES && absorbed < NEARLY_ALL * (absorbed + fatal))

/** Rounded up to whole percents, or below 1% to tenths, so that no share becomes too low. */
export function shareText(share: number): string {
  const tenths = Math.ceil(1000 * share - 1e-9)
  return tenths > 990 ? 'hard' : tenths === 0 ? 'soft' : `${tenths < 10 ? tenths / 10 : Math.ceil(tenths / 10)}%`
}

function evidenceOf(need: TracedNeed, nameOf: PartNames): string {
  const { share, absorbed, fatal, unclear, uncovered, errors, withoutStatus, behind, misses } = need
  const failures = totalOf(need)
  const calls = counted(need.calls, 'call')
  if (behind !== undefined) return `soft: reached only through ${nameOf(behind)}`
  if (share === 0) return `soft: ${absorbed} of ${failures} failures were absorbed`
  if (misses !== undefined) return `${shareText(misses)} call it, after a cache miss`
  if (isDecided(need)) return `needed: ${fatal} of ${failures} failures were fatal`
  if (areHarmless(need))
    return `${absorbed} failures were absorbed, but they do not cover ${uncovered} of its operations`
  if (unclear > 0) return `the effect of ${unclear} of ${counted(failures, 'failure')} is not known`
  if (failures > 0) return `only ${counted(failures, 'failure')}, ${absorbed} absorbed`
  if (errors > 0) return `errors in ${errors} of ${calls} prove nothing`
  return withoutStatus > 0 ? `no status in ${withoutStatus} of ${calls}` : `never failed in ${calls}`
}

const LONGEST_LINE = 62

/**
 * @param kept the services that it needs because manifests say so
 * @param isCompact whether the parts without errors share lines
 */
export function routeOf(
  name: string,
  route: TracedRoute,
  nameOf: PartNames,
  kept: readonly string[],
  isCompact: boolean,
): OutputEntry {
  const [first, ...called] = route.needs
  const others = called.filter(({ part, share }) => share === 1 || !kept.includes(nameOf(part)))
  const added = kept.filter(service => ![first, ...others].some(({ part }) => nameOf(part) === service))
  const pairOf = ({ part, share }: TracedNeed): string => `${quoted(nameOf(part))}: ${shareText(share)}`
  const isSilent = (need: TracedNeed): boolean => !isDecided(need) && need.misses === undefined && need.errors === 0
  const silent = isCompact ? others.filter(isSilent) : []
  const single = others
    .filter(need => !silent.includes(need))
    .map(need => {
      const value = shareText(need.share) === 'hard' ? quoted(nameOf(need.part)) : `{ ${pairOf(need)} }`
      const note = evidenceOf(need, nameOf)
      return isDecided(need) ? entry('-', value, undefined, note) : guess('-', value, note)
    })
  const lines: string[] = []
  for (const pair of silent.map(pairOf)) {
    if (lines.length > 0 && lines.at(-1)!.length + pair.length < LONGEST_LINE - 4) lines.push(`${lines.pop()}, ${pair}`)
    else lines.push(pair)
  }
  const fewest = Math.min(...silent.map(({ calls }) => calls))
  const needs = [
    entry('-', quoted(nameOf(first.part)), undefined, 'takes the requests'),
    ...single,
    ...lines.map((line, i) =>
      guess('-', `{ ${line} }`, i === 0 ? `these had no error, each in ${counted(fewest, 'call')} or more` : ''),
    ),
    ...added.map(service => guess('-', quoted(service), 'from the manifests')),
  ]
  const note = [route.label, counted(route.requests, 'request')].filter(text => text !== '').join(', ')
  return entry(name, [entry('depends-on', needs)], undefined, note)
}
