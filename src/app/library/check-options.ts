import { suggest } from '../../base/diagnostics/index.js'

/** A description of allowed values, and a test for them. */
export type OptionRule = readonly [must: string, holds: (value: unknown) => boolean]

const isWhole = (value: unknown, least: number): boolean => Number.isSafeInteger(value) && (value as number) >= least

export const text: OptionRule = ['a text', value => typeof value === 'string']
export const flag: OptionRule = ['true or false', value => typeof value === 'boolean']
export const callback: OptionRule = ['a function', value => typeof value === 'function']
export const wholeFrom = (least: number): OptionRule => [`a whole number from ${least}`, value => isWhole(value, least)]
export const oneOf = (...words: readonly unknown[]): OptionRule => [
  `one of ${words.join(', ')}`,
  value => words.includes(value),
]

/**
 * Refuses unknown options and invalid values, which programs without types may pass. If they were ignored, the result
 * would answer another question.
 *
 * @throws TypeError that names the option
 */
export function checkOptions(options: object, rules: Readonly<Record<string, OptionRule>>): void {
  for (const [name, value] of Object.entries(options)) {
    if (!Object.hasOwn(rules, name)) {
      const near = suggest(name, Object.keys(rules))
      throw new TypeError(`there is no option \`${name}\`${near === null ? '' : `; did you mean \`${near}\`?`}`)
    }
    const [must, holds] = rules[name]
    if (value !== undefined && !holds(value)) throw new TypeError(`option \`${name}\` must be ${must}`)
  }
}
