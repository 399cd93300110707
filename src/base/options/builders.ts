import type { Cases, Option, Options, Unit } from './option.js'

type OptionDetails = readonly [about: string, source: string]

export function flag(byDefault: boolean | null, ...[about, source]: OptionDetails): Option {
  return { type: 'flag', default: byDefault, about, source }
}

export function whole(
  unit: Unit,
  range: readonly [number, number | null],
  byDefault: number | null,
  ...told: OptionDetails
) {
  return numeric('whole', unit, range, byDefault, told)
}

export function real(
  unit: Unit,
  range: readonly [number, number | null],
  byDefault: number | null,
  ...told: OptionDetails
) {
  return numeric('number', unit, range, byDefault, told)
}

/** A number above zero and at most `most`. */
export function positive(most: number, byDefault: number | null, ...[about, source]: OptionDetails): Option {
  return { type: 'number', unit: '1', least: 0, most, positive: true, default: byDefault, about, source }
}

/** A time of at least 1 µs. */
export function time(byDefault: number | null, ...told: OptionDetails): Option {
  return numeric('whole', 'µs', [1, null], byDefault, told)
}

function numeric(
  type: 'whole' | 'number',
  unit: Unit,
  [least, most]: readonly [number, number | null],
  byDefault: number | null,
  [about, source]: OptionDetails,
): Option {
  return { type, unit, least, most, default: byDefault, about, source }
}

export function choice(
  choices: readonly (string | number)[],
  byDefault: string | number | null,
  ...[about, source]: OptionDetails
): Option {
  return { type: 'choice', choices, default: byDefault, about, source }
}

export function group(options: Options, ...[about, source]: OptionDetails): Option {
  return { type: 'group', options, default: null, about, source }
}

export function oneOf(tag: string, cases: Cases, byDefault: string, ...[about, source]: OptionDetails): Option {
  return { type: 'one-of', tag, cases, default: byDefault, about, source }
}
