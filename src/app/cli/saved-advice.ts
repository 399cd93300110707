/** `--save-advice` writes the advice for a scenario as variants, which `nines compare` runs. */
import { dirname, relative } from 'node:path'
import { escapeControls, operand, shellCommand } from '../../base/diagnostics/index.js'
import { withSlashes } from '../../base/modules/index.js'
import { type Advice, type AdvisedChange, AS_IT_IS, type LossAdvice } from '../../results/index.js'
import { moduleOptions, mostBytes } from '../../scenario/index.js'
import {
  areSameFiles,
  type ChangedFile,
  editedTree,
  patchesOf,
  printText,
  readVariant,
  variantLines,
} from '../../scenario/variants/index.js'
import { scenarioIn } from '../library/files/index.js'
import { ADVICE_MARK } from '../library/outputs/index.js'
import type { Environment } from './environment.js'
import { fileError, usageError } from './failure.js'
import type { RunnableFile } from './load.js'
import { checkOutput } from './output.js'

/** Ends the command, before any work, if the advice could not be saved there. */
export async function checkAdviceFile(environment: Environment, path: string, files: readonly string[]): Promise<void> {
  if (files.length !== 1) throw usageError(environment, '--save-advice takes a single scenario')
  if (files[0] === '-' || path === '-')
    throw usageError(environment, '--save-advice writes a file that extends the scenario, so both must be files')
  await checkOutput(environment, path)
}

interface AdvisedService {
  readonly id: string
  readonly advice?: Advice
  readonly lossAdvice?: LossAdvice
  readonly unplanned?: { readonly advice?: Advice }
}

interface AdvisedResult {
  readonly services: readonly AdvisedService[]
  readonly expectations: readonly { readonly text: string; readonly advice?: Advice }[]
}

/** Writes the file, and returns the result with its name in the advice. Without advice it writes nothing, and says so. */
export async function withSavedAdvice<Result extends AdvisedResult>(
  environment: Environment,
  path: string,
  file: RunnableFile,
  result: Result,
): Promise<Result> {
  const targets = result.expectations.map(({ advice }, t) => ({ id: `target-${t + 1}`, advice }))
  const advised = [...result.services, ...targets].filter(one => variantsFor(one, '').length > 0)
  if (advised.length === 0) {
    environment.stderr.write(`note: there is no advice to save, so ${escapeControls(path)} was not written\n`)
    return result
  }
  const pieces = advised.flatMap(service => variantsFor(service, advised.length > 1 ? `${service.id}-` : ''))
  const text = textOf(environment, path, file, [{ name: AS_IT_IS, comments: [], edits: [] }, ...pieces])
  await environment.files.write(path, text).catch(error => {
    throw fileError(environment, 'write', path, error)
  })
  const command = shellCommand(['nines', 'compare', operand(path), ...moduleOptions([file.scenario])])
  environment.stderr.write(`note: the advice is saved as ${pieces.length + 1} variants: ${escapeControls(command)}\n`)
  const saved = <T extends { readonly advice?: Advice }>(part: T): T =>
    part.advice === undefined ? part : { ...part, advice: { ...part.advice, savedAs: path } }
  const services = result.services.map(service =>
    advised.includes(service)
      ? { ...saved(service), ...(service.unplanned && { unplanned: saved(service.unplanned) }) }
      : service,
  )
  const expectations = result.expectations.map((target, t) => (advised.includes(targets[t]) ? saved(target) : target))
  return { ...result, services, expectations }
}

function variantsFor({ advice, unplanned, lossAdvice }: AdvisedService, prefix: string): ChangedFile[] {
  type Change = Pick<AdvisedChange, 'instruction' | 'edits'>
  const named = (name: string, changes: readonly Change[] = [], areSeries = false): ChangedFile[] =>
    changes.map(({ edits = [] }, i) => ({
      name: `${prefix}${name}-${i + 1}`,
      comments: changes.slice(areSeries ? 0 : i, i + 1).map(({ instruction }) => escapeControls(instruction)),
      edits,
    }))
  return [
    ...named('step', advice?.steps, true),
    ...named('alternative', advice?.alternatives),
    ...named('unplanned-step', unplanned?.advice?.steps, true),
    ...named('unplanned-alternative', unplanned?.advice?.alternatives),
    ...named('fewer-losses', lossAdvice?.changes),
  ]
}

function textOf(
  environment: Environment,
  path: string,
  { original }: RunnableFile,
  files: readonly ChangedFile[],
): string {
  const read = environment.files.readNow
  const source = original.tree.place.source.file
  // With --variant, the tree that ran is not that of the file.
  const base = scenarioIn(read(source, mostBytes), source, read).original ?? original
  const extended = withSlashes(relative(dirname(path), source))
  const lines = [ADVICE_MARK, `extends: ${printText(extended)}`, ...variantLines(base.tree, original.tree, files)]
  const text = `${lines.join('\n')}\n`
  // Inherited variants of the same names, and dots in names, could give a variant another meaning.
  const saved = scenarioIn(new TextEncoder().encode(text), path, read).original
  const isExact = ({ name, edits }: ChangedFile): boolean => {
    const patch = patchesOf(saved!).find(one => one.name === name)
    const variant = patch && readVariant(saved!, patch, [])
    return Boolean(variant) && areSameFiles(variant!.tree, editedTree(original.tree, edits))
  }
  if (saved !== undefined && files.every(isExact)) return text
  const help = 'write the scenario as one file with `nines print`, and save the advice for that'
  throw usageError(environment, `the advice cannot be written as variants of ${source}`, help)
}
