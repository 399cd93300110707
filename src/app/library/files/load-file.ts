import { createReadStream } from 'node:fs'
import { type LoadedScenario, type LoadOptions, mostBytes } from '../../../scenario/index.js'
import { readWhole } from './read-whole.js'
import { scenarioIn } from './scenario-in.js'
import type { ScenarioInput } from './scenario-input.js'

/** Programs without types may give a path as a URL or a buffer. */
const isPath = (input: unknown): input is string =>
  typeof input === 'string' || input instanceof URL || input instanceof Uint8Array

/**
 * What results and errors call each scenario: its path, or `<NAME>` for an object. Objects of the same name get numbers.
 * Slashes are replaced, so that the paths in an object start from the working directory.
 */
export function labelInputs(inputs: readonly (string | ScenarioInput)[]): string[] {
  const names = inputs.map(input => (isPath(input) ? null : `${input?.name ?? 'scenario'}`.replace(/[/\\]/g, '-')))
  return inputs.map((input, i) => {
    if (isPath(input)) return input
    return names.indexOf(names[i]) === names.lastIndexOf(names[i]) ? `<${names[i]}>` : `<${names[i]} ${i + 1}>`
  })
}

/** JSON would drop these values, or turn them into `null` or `{}`, and the result would answer another question. */
function refuseUnwritable(key: string, value: unknown): unknown {
  const kind = Object.prototype.toString.call(value).slice('[object '.length, -1)
  if (Number.isFinite(value) || ['Object', 'Array', 'String', 'Boolean', 'Null', 'Undefined'].includes(kind))
    return value
  const where = key === '' ? 'the scenario' : `\`${key}\` in the scenario`
  throw new TypeError(
    `${where} is ${kind === 'Number' ? value : `a ${kind}`}; use only texts, finite numbers, booleans, arrays and plain objects`,
  )
}

/**
 * Reads a scenario from a file or an object, with all files that it refers to. `problems` contains the errors and
 * warnings. Those of an object point into its JSON.
 *
 * @throws TypeError for an object that JSON cannot express
 * @throws the error of the operating system when the file itself cannot be read
 */
export function loadFile(
  input: string | ScenarioInput,
  { variant }: Pick<LoadOptions, 'variant'> = {},
): Promise<LoadedScenario> {
  return loadInput(input, labelInputs([input])[0], variant)
}

export async function loadInput(
  input: string | ScenarioInput,
  label: string,
  variant?: string,
): Promise<LoadedScenario> {
  if (!isPath(input) && (typeof input !== 'object' || input === null))
    throw new TypeError('a scenario must be a path or an object')
  const bytes = isPath(input) ? await readStart(input) : Buffer.from(JSON.stringify(input, refuseUnwritable, 2))
  return scenarioIn(bytes, label, readWhole, variant)
}

async function readStart(path: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  // Reading one byte more than a scenario may have shows that it is too large.
  for await (const chunk of createReadStream(path, { end: mostBytes })) chunks.push(chunk)
  return Buffer.concat(chunks)
}
