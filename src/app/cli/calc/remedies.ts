/** Tries the options that may read a refused file, so that the help names only those that get further, and what they give. */
import { type Phrase, type Problem, plain, say, words } from '../../../base/diagnostics/index.js'
import { optionFor, type Refusal, type Remedy } from '../../../base/incidents/index.js'
import { CliExit } from '../io.js'
import { type IncidentCommand, orExit } from './incident-file.js'

/** A calculation from a file that has been read. */
export interface Calculation<Result> {
  readonly calculate: (command: IncidentCommand) => Result | Refusal
  /** The main figures in a few words; null if the result has no failure, which a refused row may have been. */
  readonly summarize: (result: Result) => string | null
}

const isRefusal = (result: object): result is Refusal => 'severity' in result && 'code' in result

/** The result. For a refusal, prints it with the remedies that work, and ends the command. */
export function resultOrExit<Result extends object>(
  calculation: Calculation<Result>,
  command: IncidentCommand,
): Result {
  const result = calculation.calculate(command)
  if (!isRefusal(result)) return result
  const tried = (result.remedies ?? []).flatMap(remedy => {
    const outcome = outcomeOf(remedy, result, calculation, command)
    const when = remedy.when === undefined ? [] : say`${remedy.when}, `
    return outcome === null ? [] : [say`${when}${written(remedy)} ${outcome}`]
  })
  return orExit<never>({ ...result, help: [...result.help, ...tried] }, command)
}

/** Null for a remedy that is not worth suggesting. */
function outcomeOf<Result extends object>(
  { flags: { ignore, ...others } }: Remedy,
  refusal: Problem,
  { calculate, summarize }: Calculation<Result>,
  command: IncidentCommand,
): Phrase | null {
  const ignored = ignore === undefined ? {} : { ignore: [...(command.flags.ignore ?? []), ignore] }
  const flags = { ...command.flags, ...others, ...ignored }
  // Another reading may not fit `--from` and `--to`, whose errors are printed at once.
  const environment = { ...command.environment, stderr: { ...command.environment.stderr, write: () => true } }
  try {
    const result = calculate({ ...command, flags, environment })
    if (isRefusal(result)) {
      const isStuck = plain(result.message) === plain(refusal.message)
      return isStuck ? null : say`gets further, and then stops: ${result.message}`
    }
    const summary = summarize(result)
    return summary === null ? null : words(`gives ${summary}`)
  } catch (error) {
    if (error instanceof CliExit) return null
    throw error
  }
}

/** Options are to be copied, so they are not shortened as other words of the user are. */
function written({ flags }: Remedy): Phrase {
  const options = Object.entries(flags).map(([key, value]) => {
    const flag = `--${key.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`
    return typeof value === 'string' ? optionFor(flag, value) : flag
  })
  const isTakenBack = Object.values(flags).includes(undefined)
  return words(`${isTakenBack ? 'leaving out ' : ''}\`${options.join(' ')}\``)
}
