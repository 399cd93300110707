/** Divides the survey of a trial into changes, each with the time after it in which nothing changes. */
import type { Plan } from '../../cluster/index.js'
import { ascending, type ClusterCondition, NO_FAULT, type Survey, type SurveyMark } from '../../tallies/index.js'

/** Marks that follow each other before the system has settled. Times are from the start of measuring. */
export interface Change {
  /** The same for changes that should harm requests alike, under the same load. */
  readonly label: string
  readonly from: number
  readonly to: number
  /** The start of the next change, or the end of the trial. It is `to` where a long change goes on in another part. */
  readonly until: number
  readonly before: ClusterCondition
  readonly after: ClusterCondition
  /** Its part of the survey, and the conditions that this names. */
  readonly marks: readonly SurveyMark[]
  readonly conditions: readonly ClusterCondition[]
  /** The causes that failures may be charged to, around the change and after it. */
  readonly suspects: readonly number[]
  readonly laterSuspects: readonly number[]
  readonly hasOutage: boolean
  readonly isUncaused: boolean
  /** Whether a cache may have to fill again after it. */
  readonly touchesCache: boolean
  /** The longest time for which it stays worse than at its mildest. Many short faults in a row may do less harm than one long one. */
  readonly stay: number
  /** Present if only the level of the load changes. */
  readonly isOfLoad?: true
}

export const describeCondition = ({ grave, mild }: ClusterCondition): string =>
  [...grave, ...mild].join(', ') || 'all up'

/** The first change is the start of the trial. */
export function divideSurvey({ scenario, sampling }: Plan, { conditions, causes, suspects, marks }: Survey): Change[] {
  const { gap, full } = sampling!
  // Each part needs a lead-in of its own, so a shorter one would save nothing.
  const partLength = 2 * Math.max(gap, full.leadIn)
  const changes: Change[] = []
  let chainStart = 0
  for (let first = 0; first < marks.length;) {
    const from = marks[first][0]
    const startOf = (i: number): number => marks[i]?.[0] ?? scenario.horizon
    let last = first
    let to = marks[first][1]
    const goesOn = (): boolean => last + 1 < marks.length && startOf(last + 1) - to <= gap
    while (goesOn() && startOf(last + 1) - from < partLength) to = marks[++last][1]
    const isOpenEnded = goesOn()
    const until = startOf(last + 1)
    const during = marks.slice(first, last + 1).map(([, , condition]) => conditions[condition])
    const before = conditions[marks[Math.max(0, first - 1)][2]]
    const cause = chainStart === 0 ? 'the start' : causes[marks[chainStart][3]]
    const stages = describeStages(first === chainStart ? before : null, during, isOpenEnded)
    const end = isOpenEnded ? until : Math.min(to, until)
    const starts = [...during.keys()].map(i => startOf(first + i))
    changes.push({
      label: cause === '' ? stages : `${cause}: ${stages}`,
      from,
      to: end,
      until,
      before,
      after: during[during.length - 1],
      marks: marks.slice(first, last + 1),
      conditions,
      suspects: ascending(marks.slice(Math.max(0, first - 1), last + 1).flatMap(mark => suspects[mark[4]])),
      laterSuspects: suspects[marks[last][4]],
      hasOutage: during.some(({ isOutage }) => isOutage),
      isUncaused: first === chainStart && cause === NO_FAULT,
      touchesCache: [before, ...during].some(one => one.touchesCache),
      stay: findLongestStay(before, during, [...starts, end]),
    })
    first = last + 1
    if (!isOpenEnded) chainStart = first
  }
  return changes
}

/** @param times the start of each condition, and the end of the last */
function findLongestStay(
  before: ClusterCondition,
  during: readonly ClusterCondition[],
  times: readonly number[],
): number {
  const mildest = during.reduce((least, { harm }) => Math.min(least, harm), before.harm)
  let longest = 0
  let since = times[0]
  for (const [i, { harm }] of during.entries()) {
    if (harm > mildest) longest = Math.max(longest, times[i + 1] - since)
    else since = times[i + 1]
  }
  return longest
}

/**
 * The conditions before a change, at its worst, and after it. Crashes that it leaves as they are do not count, or every
 * pair of faults would be a kind of its own.
 *
 * @param before null for a further part of a long change
 */
function describeStages(
  before: ClusterCondition | null,
  during: readonly ClusterCondition[],
  isOpenEnded: boolean,
): string {
  const worst = during.reduce((most, one) => (one.harm > most.harm ? one : most))
  const stages = [before, worst, isOpenEnded ? null : during[during.length - 1]]
  const isUnchanged = (word: string): boolean => stages.every(one => one?.mild.includes(word))
  const isMixed = stages.some(one => one?.isMixed)
  const texts = stages.map(one =>
    one === null
      ? '…'
      : describeCondition({ ...one, mild: isMixed ? [] : one.mild.filter(word => !isUnchanged(word)) }),
  )
  return texts.filter((text, i) => text !== texts[i - 1]).join(' → ')
}
