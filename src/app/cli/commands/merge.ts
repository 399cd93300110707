import { escapeControls } from '../../../base/diagnostics/index.js'
import type { Part } from '../../../results/index.js'
import { partOptions } from '../../../results/json/index.js'
import { loadScenario, type ReadFile, withVariantName } from '../../../scenario/index.js'
import type { TrialStore } from '../../../simulate/study/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import type { OutputFormat } from '../formats.js'
import { CliExit, EXIT } from '../io.js'
import { KnownTrials } from '../known-trials.js'
import { type RunnableFile, reportLoaded } from '../load.js'
import { memoryGuard } from '../memory-guard.js'
import { readStored } from '../stored-file.js'
import { compareLoaded } from './compare.js'
import { runLoaded } from './run.js'

export interface MergeOptions {
  readonly color: ColorChoice
  readonly format: OutputFormat
  readonly light?: boolean
  readonly output?: string
  readonly workers?: number
  readonly details?: boolean
  readonly quiet?: boolean
}

type Head = Omit<Part, 'trials'> & { readonly file: string }

/** Runs the command of the parts, with their trials in place of simulation. So the output is that of a single run. */
export async function merge(
  files: readonly string[],
  options: MergeOptions,
  environment: Environment,
): Promise<number> {
  const heads: Head[] = []
  let known: KnownTrials | undefined
  const guard = memoryGuard(environment)
  for (const file of files) {
    const { trials, ...head } = await readStored(environment, file, 'nines.part/1')
    heads.push({ ...head, file })
    known ??= new KnownTrials(head.version, environment.version)
    for (const [digest, summary] of trials) known.add(digest, summary.trial, Buffer.from(JSON.stringify(summary)))
    guard()
  }
  requireOneVersion(heads, environment)
  const { study, version } = requireWhole(heads, environment)
  const scenarios = study.files.map(file => restored(file, study.options.variant, options.color, environment))
  const understood = partOptions(study.options)
  const ignored = Object.keys(study.options).filter(name => !Object.hasOwn(understood, name))
  const tell = (line: string) => environment.stderr.write(`${escapeControls(line)}\n`)
  if (version !== environment.version) tell(`note: the parts were written by nines ${version}`)
  if (ignored.length > 0) tell(`warning: this version does not know these options of the parts: ${ignored.join(', ')}`)
  const store = storeOf(known!, version, environment)
  const all = { ...understood, ...options }
  if (study.command === 'run') return runLoaded({ scenarios, refused: [] }, all, environment, store)
  if (all.format === 'junit') throw usageError(environment, 'a comparison does not support --format junit')
  return compareLoaded(scenarios, { ...all, format: all.format }, environment, store)
}

/** The study simulates a trial that the store lacks. With parts of this version that is a mistake of the user. */
function storeOf(known: KnownTrials, version: string, environment: Environment): TrialStore {
  let isWarned = false
  return {
    get(digest, trial, scenario) {
      const summary = known.get(digest, trial, scenario)
      if (summary !== undefined || isWarned) return summary
      if (version === environment.version) {
        const help = 'name the --protocol and --policy modules that the shards had, unchanged'
        throw usageError(environment, 'the trials in the parts do not fit their scenario', help)
      }
      isWarned = true
      environment.stderr.write(
        'warning: this version needs other trials than the parts have, and simulates them\n' +
          `  = help: nines ${escapeControls(version)} merges the parts without simulating\n`,
      )
      return undefined
    },
    has: (digest, trial, scenario) => known.get(digest, trial, scenario) !== undefined,
    put() {},
  }
}

function restored(
  { file, text, tables }: Part['study']['files'][number],
  variant: string | undefined,
  color: ColorChoice,
  environment: Environment,
): RunnableFile {
  const readFile: ReadFile = path => {
    const found = tables.find(([name]) => name === path)
    return found === undefined ? { reason: 'the part does not contain it' } : { file: path, text: found[1] }
  }
  const read = withVariantName(loadScenario(text, file, { readFile }), variant)
  const loaded = reportLoaded(environment, { file, ...read }, color)
  if ('why' in loaded) throw new CliExit(EXIT.usage)
  return loaded
}

/** Versions may simulate a trial differently, so the result would depend on which machine ran which shard. */
function requireOneVersion([first, ...rest]: readonly Head[], environment: Environment): void {
  const other = rest.find(({ version }) => version !== first.version)
  if (other === undefined) return
  const [one, two] = [first, other].map(({ file, version }) => `\`${file}\` is of nines ${version}`)
  throw usageError(
    environment,
    `the parts are of different versions: ${one}, ${two}`,
    'run all shards with one version',
  )
}

/** What all parts of a study have in common, by the words for a difference in it. */
const TRAITS: { readonly [words: string]: (head: Head) => unknown } = {
  'another number of shards': ({ shard }) => shard.of,
  'another seed': ({ study }) => study.options.seed,
  'another number of trials': ({ study }) => study.options.trials,
  'other options': ({ study }) => [study.command, study.options],
  'another scenario': ({ study }) => study.digests,
}

/** Returns the first part. Ends the command with a line for each foreign or doubled part, and one for missing parts. */
function requireWhole(heads: readonly Head[], environment: Environment): Head {
  const keys = heads.map(head => JSON.stringify(Object.values(TRAITS).map(of => of(head))))
  const counts = new Map<string, number>()
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1)
  const usual = heads[keys.indexOf([...counts].sort(([, a], [, b]) => b - a)[0][0])]
  const seen = new Map<number, Head>()
  const errors = heads.flatMap(head => {
    const other = Object.entries(TRAITS).find(([, of]) => JSON.stringify(of(head)) !== JSON.stringify(of(usual)))
    if (other !== undefined)
      return [`\`${head.file}\` belongs to another run than \`${usual.file}\`: it has ${other[0]}`]
    const twin = seen.get(head.shard.index)
    seen.set(head.shard.index, head)
    return twin === undefined ? [] : [`\`${twin.file}\` and \`${head.file}\` are both part ${head.shard.index}`]
  })
  const { of } = usual.shard
  const missing = Array.from({ length: of }, (_, i) => i + 1).filter(index => !seen.has(index))
  if (missing.length > 0) errors.push(`of ${of} parts, these are missing: ${inRanges(missing)}`)
  const [exit] = errors.map(message => usageError(environment, message))
  if (exit !== undefined) throw exit
  return seen.get(1)!
}

/** `2, 5-9` */
function inRanges(numbers: readonly number[]): string {
  const firsts = numbers.filter((n, i) => numbers[i - 1] !== n - 1)
  const lasts = numbers.filter((n, i) => numbers[i + 1] !== n + 1)
  return firsts.map((first, i) => (first === lasts[i] ? `${first}` : `${first}-${lasts[i]}`)).join(', ')
}
