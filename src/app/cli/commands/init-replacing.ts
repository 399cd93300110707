/** Decides which file `nines init` writes, and which existing files it may replace. */
import { decodeText, reasonOf, whyNotText } from '../../../base/diagnostics/index.js'
import { looksLikeDraft, looksLikeScenario, mostBytes } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { fileError, usageError } from '../failure.js'
import { type FileToWrite, MOST_SHIPPED } from './init-shipped.js'

export interface InitArguments {
  /** The name of the scenario, if one is given. */
  readonly file: string | undefined
  /** The files to import in addition to those of `--import`. */
  readonly inputs: readonly string[]
}

/** Writing to these loses nothing. */
const STREAMS: readonly string[] = ['-', '/dev/null', '/dev/stdout', '/dev/stderr']

const OTHER_NAME = 'give the scenario another name, as in `nines init draft.yaml`'

/** A shell turns `--import *.json` into one option and further arguments, so an argument may be an input. */
export async function sortArguments(
  environment: Environment,
  names: readonly string[],
  isImport: boolean,
): Promise<InitArguments> {
  const inputs: string[] = []
  const outputs: string[] = []
  for (const name of names) {
    if (isImport && (await holdsOtherData(environment, name))) inputs.push(name)
    else outputs.push(name)
  }
  if (outputs.length > 1) {
    throw usageError(
      environment,
      `\`nines init\` writes one scenario, but \`${outputs[0]}\` and \`${outputs[1]}\` both name it`,
      isImport ? 'a file to import must exist, and be neither empty nor a scenario' : '--import names files to read',
    )
  }
  return { file: outputs[0], inputs }
}

/**
 * The files that must be written. The command ends before it writes any if one may not be replaced. The names of the
 * files beside the scenario are those that `init` gives them, so `--force` replaces these whatever they hold.
 */
export async function filesToWrite(
  environment: Environment,
  scenario: FileToWrite,
  beside: readonly FileToWrite[],
  force: boolean,
): Promise<FileToWrite[]> {
  const files = [scenario, ...beside.filter(({ path, text }) => textAt(environment, path, MOST_SHIPPED) !== text)]
  for (const { path } of files) {
    try {
      await environment.files.check(path)
    } catch (error) {
      const isInput = (error as NodeJS.ErrnoException).code === 'EINPUT'
      throw fileError(environment, 'write', path, error, isInput ? OTHER_NAME : '')
    }
  }
  if (await holdsOtherData(environment, scenario.path))
    throw usageError(environment, `\`${scenario.path}\` exists already, and is not a scenario`, OTHER_NAME)
  if (force) return files
  for (const { path } of files) {
    if (await environment.files.exists(path))
      throw usageError(environment, `\`${path}\` exists already`, '--force replaces it')
  }
  return files
}

/**
 * Refuses to import over a scenario that no import wrote, where the command does not name it. A team's own file often
 * has the default name of a draft, and one forgotten word would lose its rates.
 */
export async function protectOwnScenario(environment: Environment, path: string): Promise<void> {
  const text = (await environment.files.exists(path)) ? textAt(environment, path, mostBytes) : null
  if (text === null || text.trim() === '' || !looksLikeScenario(text) || looksLikeDraft(text)) return
  throw usageError(
    environment,
    `\`${path}\` exists already, and is not the draft of an import`,
    `name the draft: add \`draft.yaml\`, or \`${path} --force\` to replace it`,
  )
}

/** Whether something exists under this name that is not known to be empty or a scenario. */
async function holdsOtherData(environment: Environment, path: string): Promise<boolean> {
  if (STREAMS.includes(path) || !(await environment.files.exists(path))) return false
  const text = textAt(environment, path, mostBytes)
  return text === null || (text.trim() !== '' && !looksLikeScenario(text))
}

/** Null unless the file is a text of at most `limit` bytes that can be read. */
function textAt(environment: Environment, path: string, limit: number): string | null {
  try {
    const text = decodeText(environment.files.peek(path, limit))
    return whyNotText(text) === null ? text : null
  } catch (error) {
    if (reasonOf(error) === null) throw error
    return null
  }
}
