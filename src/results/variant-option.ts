import type { ScenarioSummary } from './run/result.js'

type Variants = Pick<ScenarioSummary, 'variant' | 'variants'>

/** The variant that `--variant` chose. A file that merely equals one of its variants needs no option. */
export const chosenVariant = ({ variant, variants }: Variants): string | undefined =>
  variants === undefined ? variant : undefined

/** The words that make a command read the same variant. */
export function variantOption(scenario: Variants): string[] {
  const name = chosenVariant(scenario)
  return name === undefined ? [] : ['--variant', name]
}
