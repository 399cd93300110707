import { chosenVariant, operand, type ScenarioSummary, shellCommand, variantOption } from '../../index.js'
import { counted } from './numbers.js'

type Heading = Pick<ScenarioSummary, 'name' | 'file' | 'variant' | 'variants' | 'forCheck'> &
  Partial<Pick<ScenarioSummary, 'options'>>

/** A command, and the words that lead to it. */
export interface Referral {
  readonly text: string
  readonly command: string
}

/** The name of a scenario, with the design that the figures are about. */
export function designName({ name, variant, variants }: Pick<Heading, 'name' | 'variant' | 'variants'>): string {
  if (variant !== undefined) return `${name} (variant ${variant})`
  return variants === undefined ? name : `${name} (without its variants)`
}

const MODULE_FLAGS = ['--protocol', '--policy']

/** The options of a result that load users' modules. Every command that reads its scenario needs them. */
export const moduleWords = ({ options = [] }: Heading): string[] =>
  options.filter((word, i) => MODULE_FLAGS.includes(word) || MODULE_FLAGS.includes(options[i - 1]))

/** The command for what `run` and `solve` leave out of a file. Often that is what its question is about. */
export function referralOf(scenario: Heading): Referral | undefined {
  const { file, variants } = scenario
  const commandFor = (name: string): string =>
    shellCommand(['nines', name, operand(file), ...variantOption(scenario), ...moduleWords(scenario)])
  if (scenario.forCheck) return { text: 'No faults here; the checker injects its own:', command: commandFor('check') }
  // Standard input cannot be read again.
  if (variants === undefined || file === '-') return undefined
  return { text: `To compare its ${counted(variants.length, 'variant')}:`, command: commandFor('compare') }
}

/** `nines compare` cannot choose a variant, so it reads a chosen one from `nines print`. */
export function compareCommand(scenario: Heading, words: readonly string[]): string {
  const file = operand(scenario.file)
  const modules = moduleWords(scenario)
  if (chosenVariant(scenario) === undefined) return shellCommand(['nines', 'compare', file, ...words, ...modules])
  const print = shellCommand(['nines', 'print', file, ...variantOption(scenario), ...modules])
  return `${print} | ${shellCommand(['nines', 'compare', '-', ...words, ...modules])}`
}
