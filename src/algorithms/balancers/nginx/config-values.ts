/** Seconds in each unit. In a time, greater units come first. */
const units: readonly (readonly [unit: string, seconds: number])[] = [
  ['y', 31_536_000],
  ['M', 2_592_000],
  ['w', 604_800],
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
  ['s', 1],
]

/** A time in whole seconds, such as `1m30s` or `90` (`ngx_parse_time`, ngx_parse.c). */
export function seconds(text: string): number {
  return timeOf(text, units) / 1000
}

/** A time in milliseconds. Weeks are its greatest unit. */
export function milliseconds(text: string): number {
  return timeOf(text, [...units.slice(2), ['ms', 1e-3]])
}

function timeOf(text: string, known: typeof units): number {
  let total = 0
  let last = -1
  const parts = [...text.matchAll(/(\d+)(ms|[a-z]|) */gi)]
  const isWhole = parts.length > 0 && parts.map(([part]) => part).join('') === text
  for (const [i, [, count, unit]] of parts.entries()) {
    // A last number without a unit is in seconds.
    const place = unit === '' && i === parts.length - 1 ? known.length : known.findIndex(([name]) => name === unit)
    if (!isWhole || place <= last) throw new Error(`${text} is not a time`)
    last = place
    total += Math.round(Number(count) * 1000 * (known[place]?.[1] ?? 1))
  }
  if (!isWhole) throw new Error(`${text} is not a time`)
  return total
}

export function wholeNumber(text: string): number {
  if (!/^\d+$/.test(text)) throw new Error(`${text} is not a whole number`)
  return Number(text)
}
