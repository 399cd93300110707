/** Times as people say them: `half an hour`, `twice a week`, `weekday`, `next business day`. */
import { DAY, HOUR, MINUTE, namesWeekday, SECOND, WEEK, YEAR } from '../../base/units/index.js'
import { entryOf } from '../text/tree.js'
import type { Guess, Lines, Written } from './guess.js'

const UNITS: Readonly<Record<string, number>> = {
  second: SECOND,
  minute: MINUTE,
  hour: HOUR,
  day: DAY,
  night: DAY,
  week: WEEK,
  fortnight: 2 * WEEK,
  month: 30 * DAY,
  quarter: 90 * DAY,
  year: YEAR,
}
const LETTERS = { y: YEAR, w: WEEK, d: DAY, h: HOUR, m: MINUTE, s: SECOND }
const ADVERBS: Readonly<Record<string, string>> = { daily: 'day', biweekly: 'fortnight', annually: 'year' }
const AMOUNTS: Readonly<Record<string, number>> = {
  a: 1,
  an: 1,
  one: 1,
  once: 1,
  every: 1,
  each: 1,
  half: 0.5,
  'half a': 0.5,
  'half an': 0.5,
  two: 2,
  twice: 2,
  'every other': 2,
  'a couple of': 2,
  three: 3,
  'a few': 3,
  four: 4,
  five: 5,
  six: 6,
  ten: 10,
}

const amountIn = (text: string): number => (Object.hasOwn(AMOUNTS, text) ? AMOUNTS[text] : Number(text))

/** `1w` for `weekly`, `30m` for `half an hour`, and `84h` for `twice a week`. */
export function durationIn(written: string): string | undefined {
  const text = written
    .toLowerCase()
    .trim()
    .replace(/(?<=\d) ?mo(nths?)?$/, ' month')
  const [, times, amount = 'a', word] = /^(?:(\w+)(?: times)? (?:a|an|per) |(.+) )?([a-z]+)$/.exec(text) ?? []
  if (word === undefined) return undefined
  const unit = Object.hasOwn(ADVERBS, word) ? ADVERBS[word] : word.replace(/(ly|s)$/, '')
  const factor = times === undefined ? amountIn(amount) : times === 'half' ? 0.5 : 1 / amountIn(times)
  const length = Object.hasOwn(UNITS, unit) ? UNITS[unit] * factor : NaN
  if (!(length >= SECOND && length <= 100 * YEAR)) return undefined
  // A third of a year is not meant to the minute.
  const step = length >= 4 * DAY ? DAY : length >= 4 * HOUR ? HOUR : SECOND
  const rounded = Math.round(length / step) * step
  const [letter, size] = Object.entries(LETTERS).find(([, size]) => rounded % size === 0)!
  return `${rounded / size}${letter}`
}

const WORKING_DAYS = /^(every |each )?(week|work|working |business )days?$/i
const WAITS_FOR_PEOPLE = /\bnbd\b|(business|working|office) (day|hour)|(next|same) (day|morning)/i
const DAY_NAME = /\b(mon|tue|wed|thu|fri|sat|sun)(?:[a-z]*days?)?\b/i
const TIMES_OF_DAY: Readonly<Record<string, string>> = { midnight: '00:00', noon: '12:00', night: '02:00' }

/** Months and years are not whole weeks, so they would move a weekday. */
const IN_WEEKS: Readonly<Record<string, string>> = { '30d': '4w', '90d': '13w', '1y': '52w' }

function dayLines({ path: [section], owner, text }: Written): Lines | null {
  const days = WORKING_DAYS.test(text) ? 'Mon-Fri' : /^weekends?$/i.test(text) ? 'Sat-Sun' : undefined
  const day = DAY_NAME.exec(text)?.[1].replace(/^./, letter => letter.toUpperCase())
  if ((days ?? day) === undefined) return null
  // One day alone would not recur.
  const every = days === undefined ? `, every: ${/month/i.test(text) ? '4w' : '1w'}` : ''
  return {
    add: `${section}: { ${owner}: { at: ${days ?? day} ${/night/i.test(text) ? '02' : '10'}:00${every} } }`,
    note: 'with your own time of the day',
  }
}

function everyLines(written: Written): Lines | null {
  const { parent, text } = written
  const period = durationIn(text)
  if (period === undefined) return dayLines(written)
  const at = parent.kind === 'map' ? entryOf(parent, 'at')?.value : undefined
  const times = at?.kind === 'list' ? at.items : at === undefined ? [] : [at]
  const hasWeekday = times.some(time => time.kind === 'scalar' && namesWeekday(time.text))
  return { instead: `every: ${(hasWeekday && IN_WEEKS[period]) || period}` }
}

function atLines(written: Written): Lines | null {
  const text = written.text.toLowerCase()
  const time = /^\d\d?(:\d\d|(:\d\d)? ?[ap]m)$/.test(text)
    ? text
    : Object.hasOwn(TIMES_OF_DAY, text) && TIMES_OF_DAY[text]
  return time
    ? { instead: `at: daily ${time}`, note: 'for that time of the day' }
    : /\d/.test(text)
      ? null
      : dayLines(written)
}

function durationLines({ key, text }: Written): Lines | null {
  if (WAITS_FOR_PEOPLE.test(text) && !/^(hours|horizon|warmup|every)$/.test(key)) {
    const note = `a wait for working hours needs a crew: add \`crews: { staff: { hours: Mon-Fri 09:00-17:00 } }\`, write \`crew: staff\` here, and give \`${key}\` only the time of the work, such as \`4h\``
    return { note, isOnlyNote: true }
  }
  const length = key === 'hours' ? undefined : /^overnight$/i.test(text) ? '12h' : durationIn(text)
  return length === undefined ? null : { instead: `${key}: ${length}` }
}

export const ofTimes: readonly Guess[] = [
  [/^(faults|operations) \S+ every$/, everyLines],
  [/^(faults|operations) \S+ at$/, atLines],
  [/./, written => (written.isUnread ? durationLines(written) : null)],
]
