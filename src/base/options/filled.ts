import type { Options } from './option.js'

/** The given values, with the defaults of the other options. Options without a default are left out. */
export function filled(options: Options, given: { readonly [name: string]: unknown } = {}): Record<string, unknown> {
  const values: Record<string, unknown> = {}
  for (const [name, option] of Object.entries(options)) {
    const value = given[name] ?? (option.type === 'one-of' ? { [option.tag]: option.default } : option.default)
    if (value === null) continue
    const inside = value as { readonly [name: string]: unknown }
    if (option.type === 'group') {
      values[name] = filled(option.options, inside)
    } else if (option.type === 'one-of') {
      const chosen = String(inside[option.tag])
      values[name] = { [option.tag]: chosen, ...filled(option.cases[chosen].options, inside) }
    } else {
      values[name] = value
    }
  }
  return values
}
