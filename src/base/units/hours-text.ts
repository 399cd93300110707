/** Reads hours as people write them: `Mon-Fri 09:00-17:00 +02:00`, `weekends`, `22:00-06:00`, `Fri 18:00-Mon 06:00`. */
import { DAY, HOUR, MINUTE, WEEK } from './duration-units.js'
import { type Hours, type HoursWindow, hoursOf, isOpen } from './hours.js'
import { accept, type Parsed, type Refusal, refuse, tooLong } from './parsed.js'

const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']
const EVERY_DAY = [...DAYS.keys()]

const DAY_NAME = String.raw`(mo(?:n(?:days?)?)?|tu(?:e(?:s(?:days?)?)?)?|we(?:d(?:s|nesdays?)?)?|th(?:u(?:r(?:s(?:days?)?)?)?)?|fr(?:i(?:days?)?)?|sa(?:t(?:urdays?)?)?|su(?:n(?:days?)?)?)(?![a-z])(?:\.(?!\.))?`
const TIME = String.raw`(\d{1,2}(?:[:.]?\d\d)?(?::00)?(?:\s*[ap]m|h)?)(?![\d:])`
const TO = String.raw`\s*(?:-|\.\.|to|through|until)\s*`

const sticky = (source: string): RegExp => new RegExp(source, 'y')
const FILLER = sticky(String.raw`[\s,:&/]+|(?:and|on|from|every(?!\s*day))\b`)
const SPAN = sticky(String.raw`${DAY_NAME}[\s:]*${TIME}${TO}${DAY_NAME}[\s:]*${TIME}`)
const DAY_RANGE = sticky(`${DAY_NAME}(?:${TO}${DAY_NAME})?`)
const DAY_WORD = sticky(String.raw`(?:(weekdays?|workdays?)|(weekends?)|daily|every\s*day|always|24[/x]7)\b`)
const TIME_RANGE = sticky(TIME + TO + TIME)
const OFFSET = sticky(String.raw`(?:utc|gmt)?\s*([+-])\s*(\d{1,2})(?::?(\d\d))?(?=\s*(?:$|[,;]))|(?:utc|gmt|z)\b`)

/** Zones with the offset of their standard time, to suggest it. Names of summer times have their own. */
const ZONES: { readonly [offset: string]: readonly string[] } = {
  '-08:00': ['pst', 'pt', 'america/los_angeles', 'us/pacific'],
  '-07:00': ['pdt', 'mst', 'mt', 'america/denver'],
  '-06:00': ['mdt', 'cst', 'ct', 'america/chicago'],
  '-05:00': ['cdt', 'est', 'et', 'america/new_york', 'america/toronto', 'us/eastern'],
  '-04:00': ['edt'],
  '-03:00': ['america/sao_paulo'],
  '+00:00': ['wet', 'europe/london', 'europe/dublin', 'europe/lisbon', 'etc/utc'],
  '+01:00': ['bst', 'cet', 'europe/berlin', 'europe/paris', 'europe/amsterdam', 'europe/madrid', 'europe/stockholm'],
  '+02:00': ['cest', 'eet', 'europe/helsinki', 'europe/athens'],
  '+03:00': ['eest', 'msk', 'europe/moscow', 'europe/istanbul'],
  '+05:30': ['ist', 'asia/kolkata'],
  '+08:00': ['sgt', 'asia/singapore', 'asia/shanghai'],
  '+09:00': ['jst', 'kst', 'asia/tokyo', 'asia/seoul'],
  '+10:00': ['aest', 'australia/sydney'],
}

type Item =
  | { readonly days: readonly number[] }
  | { readonly times: HoursWindow }
  /** A window from one day of the week to another. */
  | { readonly span: HoursWindow }
  | { readonly offset: number; readonly at: number; readonly length: number }

/** Time 0 of the result is Monday 00:00 UTC. Semicolons separate parts, and one offset holds for all of them. */
export function parseHours(text: string): Parsed<Hours> {
  const long = tooLong(text)
  if (long !== undefined) return long
  // Replacements keep the length, so that places in both texts are the same.
  const plain = text.replace(/[‐-―−]/g, '-').replace(/[A-Z]/g, letter => letter.toLowerCase())
  const parts: Item[][] = [[]]
  for (let at = 0; at < plain.length;) {
    const skipped = plain[at] === ';' ? 1 : matchAt(FILLER, plain, at)?.[0].length
    if (plain[at] === ';') parts.push([])
    const found = skipped === undefined ? itemAt(text, plain, at) : null
    if (found?.ok === false) return found
    if (found !== null) parts.at(-1)!.push(found.value.item)
    at += found?.value.length ?? skipped!
  }
  const offsets = parts.flat().filter(item => 'offset' in item)
  const other = offsets.find(({ offset }) => offset !== offsets[0].offset)
  if (other !== undefined) {
    return {
      ...refuse('hours with different offsets must be items of a list', other.at, other.length),
      kind: 'different-offsets',
    }
  }
  const windows = parts.flatMap(windowsOf)
  if (windows.length === 0) return refuse('these hours have neither days nor times', 0, text.length || 1)
  const offset = offsets[0]?.offset ?? 0
  const inUtc = windows.map(([from, to]): HoursWindow => [from - offset, to - offset])
  return accept(hoursOf(text.trim(), inUtc))
}

const MOMENT = new RegExp(String.raw`^${DAY_NAME}(?:[\s,]+(?:at\s+)?${TIME})?\s*(.*)$`)

const ON_DAYS = /^([a-z].*?)[\s,]+((?:at\s+)?\d.*)$/

/** Whether a text begins with days of the week. */
export const namesWeekday = (text: string): boolean =>
  MOMENT.test(text.trim().toLowerCase()) || matchAt(DAY_WORD, text.trim().toLowerCase(), 0) !== null

/** Reads `Mon-Fri 14:00` or `daily 02:00` as one time for each day; null if the text names only one day. */
export function parseTimesOfWeek(text: string): Parsed<number[]> | null {
  const [, named = '', clock] = ON_DAYS.exec(text.trim().toLowerCase()) ?? []
  const hours = parseHours(named)
  const days = hours.ok ? EVERY_DAY.filter(day => isOpen(hours.value, day * DAY)) : []
  if (days.length < 2) return null
  const time = parseTimeOfWeek(`mon ${clock}`)
  return time.ok ? accept(days.map(day => (day * DAY + time.value) % WEEK)) : refuse(time.reason, 0, text.length)
}

/** Reads `Tue 10:00` or `Tue 10:00 +02:00` as a time from Monday 00:00 UTC, within the week. */
export function parseTimeOfWeek(text: string): Parsed<number> {
  const [, day, clock, rest = ''] = MOMENT.exec(text.trim().toLowerCase()) ?? []
  if (clock === undefined) return refuse('this needs one day and one time of the day', 0, text.length)
  const time = timeOf(clock)
  if (time === null) return refuse(NO_TIME.reason, 0, text.length)
  const zone = matchAt(OFFSET, rest, 0)
  const offset = zone?.[0] === rest ? readOffset(zone) : { offset: 0 }
  if (!('offset' in offset) || (rest !== '' && zone?.[0] !== rest)) {
    return refuse(
      'only a fixed offset such as +02:00 may follow the time',
      text.trimEnd().length - rest.length,
      rest.length,
    )
  }
  return accept((dayOf(day) * DAY + time - offset.offset + WEEK) % WEEK)
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

const dayOf = (name: string): number => DAYS.findIndex(day => day.startsWith(name.slice(0, 2)))

function itemAt(text: string, plain: string, at: number): Parsed<{ readonly item: Item; readonly length: number }> {
  for (const [pattern, read] of readers) {
    const match = matchAt(pattern, plain, at)
    if (match === null) continue
    const { length } = match[0]
    const item = read(match)
    if (!('reason' in item)) return accept({ item, length })
    return refuse(item.reason, at, length, item.meant && text.slice(0, at) + item.meant + text.slice(at + length))
  }
  return refuseWord(text, plain, at)
}

interface Mistake {
  readonly reason: string
  readonly meant?: string
}

const NO_TIME: Mistake = { reason: 'times of the day go from 00:00 to 24:00' }
const NEVER = 'these hours never occur, because they end when they begin'

const readers: readonly (readonly [RegExp, (match: RegExpExecArray) => Item | Mistake])[] = [
  [DAY_WORD, ([, week, weekend]) => ({ days: week ? EVERY_DAY.slice(0, 5) : weekend ? [5, 6] : EVERY_DAY })],
  [SPAN, readSpan],
  [DAY_RANGE, ([, first, last = first]) => ({ days: daysBetween(dayOf(first), dayOf(last)) })],
  [TIME_RANGE, readTimes],
  [OFFSET, readOffset],
]

const daysBetween = (first: number, last: number): number[] =>
  Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, i) => first + i)

/** Null if there is no such time of the day. */
function timeOf(text: string): number | null {
  const [, hours, minutes = '0', half] = /^(\d{1,2}?)(?:[:.]?(\d\d))?(?::00)?\s*(?:([ap])m|h)?$/.exec(text)!
  if (half !== undefined && (+hours < 1 || +hours > 12)) return null
  const time = (half === undefined ? +hours : (+hours % 12) + (half === 'p' ? 12 : 0)) * HOUR + +minutes * MINUTE
  return +minutes > 59 || time > DAY ? null : time
}

function readTimes([, first, last]: RegExpExecArray): Item | Mistake {
  const from = timeOf(first)
  const to = timeOf(last)
  if (from === null || to === null) return NO_TIME
  if (from === to || from - to === DAY) return { reason: NEVER, ...(from === 0 && { meant: '00:00-24:00' }) }
  const isMorning = (time: string): boolean => /^(?:[1-9]|1[0-2])(?:[:.]\d\d)?$/.test(time)
  if (isMorning(first) && isMorning(last) && to < from && to < 10 * HOUR)
    return { reason: 'the end may be in the morning or in the afternoon', meant: clockRange(from, to + 12 * HOUR) }
  if (isMorning(first) && last.endsWith('pm') && from + 12 * HOUR < to)
    return { reason: 'the start may be in the morning or in the afternoon', meant: clockRange(from + 12 * HOUR, to) }
  return { times: [from, to > from ? to : to + DAY] }
}

const clockRange = (...times: number[]): string => times.map(printTimeOfDay).join('-')

const printTimeOfDay = (time: number): string =>
  [time / HOUR, (time % HOUR) / MINUTE].map(part => String(Math.floor(part)).padStart(2, '0')).join(':')

/** `Mon 09:00`, for a time from Monday 00:00. */
export function printTimeOfWeek(time: number): string {
  const day = DAYS[Math.floor(time / DAY) % 7]
  return `${day[0].toUpperCase()}${day.slice(1, 3)} ${printTimeOfDay(time % DAY)}`
}

function readSpan([, firstDay, first, lastDay, last]: RegExpExecArray): Item | Mistake {
  const start = timeOf(first)
  const end = timeOf(last)
  if (start === null || end === null) return NO_TIME
  const from = dayOf(firstDay) * DAY + start
  const length = (dayOf(lastDay) * DAY + end - from + WEEK) % WEEK
  if (length > 0) return { span: [from, from + length] }
  return start === 0 && end === DAY ? { span: [0, WEEK] } : { reason: NEVER }
}

function readOffset({ 0: all, 1: sign, 2: hours = '0', 3: minutes = '0', index }: RegExpExecArray): Item | Mistake {
  if (+hours > 14 || +minutes > 59) return { reason: 'offsets go from -14:00 to +14:00' }
  return { offset: (sign === '-' ? -1 : 1) * (+hours * HOUR + +minutes * MINUTE), at: index, length: all.length }
}

function refuseWord(text: string, plain: string, at: number): Refusal {
  const [word] = /^[a-z]+(?:\/[\w/+-]+)?|^[\d:]+|^./su.exec(plain.slice(at))!
  const instead = (meant: string): string => text.slice(0, at) + meant + text.slice(at + word.length)
  const offset = Object.keys(ZONES).find(known => ZONES[known].includes(word))
  const isZone = word.includes('/') || /^[A-Z]{2,4}T$/.test(text.slice(at, at + word.length))
  if (offset !== undefined || isZone) {
    const reason = `hours take a fixed offset such as ${offset ?? '+02:00'}, because the rules of time zones change`
    return { ...refuse(reason, at, word.length, offset && instead(offset)), kind: 'named-zone' }
  }
  if (/^\d/.test(word)) return refuse('a time needs a start and an end, such as 09:00-17:00', at, word.length)
  if (/^(?:business|office|work(?:ing)?)[ -]hours$/.test(plain.trim()))
    return refuse('hours need their days and times', 0, text.length, 'Mon-Fri 09:00-17:00')
  const day = word.length < 2 ? -1 : dayOf(word)
  if (day < 0) return refuse('this is neither a day nor a time', at, word.length)
  return refuse('there is no such day', at, word.length, instead(printTimeOfWeek(day * DAY).slice(0, 3)))
}

/** Times belong to the days before them; to those after them if the part begins with times and ends with days. */
function windowsOf(items: readonly Item[]): HoursWindow[] {
  const listed = items.filter(item => 'days' in item || 'times' in item)
  if (listed.length > 0 && 'times' in listed[0] && 'days' in listed.at(-1)!) listed.reverse()
  const groups: { readonly days: number[]; readonly times: HoursWindow[] }[] = []
  for (const item of listed) {
    if (groups.length === 0 || ('days' in item && groups.at(-1)!.times.length > 0)) groups.push({ days: [], times: [] })
    if ('days' in item) groups.at(-1)!.days.push(...item.days)
    else groups.at(-1)!.times.push(item.times)
  }
  const daily = groups.flatMap(({ days, times }) =>
    (days.length > 0 ? days : EVERY_DAY).flatMap(day =>
      (times.length > 0 ? times : [[0, DAY]]).map(([from, to]): HoursWindow => [day * DAY + from, day * DAY + to]),
    ),
  )
  return [...daily, ...items.flatMap(item => ('span' in item ? [item.span] : []))]
}
