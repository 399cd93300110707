import { extname } from 'node:path'
import type { Command } from 'commander'
import { type FileKind, HEAD_BYTES, kindOfFormat, mayReplace } from '../library/outputs/index.js'
import type { Environment } from './environment.js'
import { fileError, usageError } from './failure.js'
import { identityOf } from './files.js'

/**
 * The format that an extension promises. No command has the last five. Other names, such as `.txt` and `.out`, get the
 * default of the command.
 */
const EXTENSIONS: ReadonlyMap<string, string> = new Map([
  ['.json', 'json'],
  ['.md', 'markdown'],
  ['.markdown', 'markdown'],
  ['.csv', 'csv'],
  ['.html', 'html'],
  ['.htm', 'html'],
  ['.xml', 'junit'],
  ['.svg', 'svg'],
  ['.yaml', 'yaml'],
  ['.yml', 'yaml'],
  ['.om', 'openmetrics'],
  ['.mmd', 'mermaid'],
  ['.jsonl', 'jsonl'],
  ['.tsv', 'tsv'],
  ['.xlsx', 'xlsx'],
  ['.pdf', 'pdf'],
  ['.png', 'png'],
])

/** What the commands without `--format` write. JSON is also YAML. */
const FIXED: { readonly [command: string]: readonly string[] | undefined } = {
  report: ['html'],

  schema: ['json', 'yaml'],
}

/** The options that name a file to write, by their flags. */
export const WRITTEN = ['--trace', '--story', '--save-baseline', '--save-advice', '--resume', '--output'] as const

interface Output {
  readonly flag: (typeof WRITTEN)[number]
  readonly file: string
}

/** Sets the format of a command and checks its outputs. This runs before any work, so that a mistake costs no time. */
export async function settleOutputs(command: Command, environment: Environment): Promise<void> {
  const format = formatOf(command, environment)
  if (command.getOptionValue('format') !== undefined) command.setOptionValue('format', format)
  const { light, output } = command.opts()
  if (light && format !== 'html') throw usageError(environment, '--light needs --format html')
  if (format === 'html' && output === undefined && environment.stdout.isTTY)
    throw usageError(environment, 'a web page is not written to a terminal', 'add -o report.html')
  const outputs = WRITTEN.flatMap((flag): Output[] => {
    const option = command.options.find(({ long }) => long === flag)
    const file: string | undefined = option && command.getOptionValue(option.attributeName())
    return file === undefined || file === '/dev/null' ? [] : [{ flag, file }]
  })
  requireDistinct(outputs, environment)
  for (const one of outputs) await requireSameKind(one, kindWritten(one, command, format ?? 'text'), environment)
}

/** That of `--format`, or else that of the extension of `--output`, or else the default. */
function formatOf(command: Command, environment: Environment): string | undefined {
  // `calc` parses this option for its forms.
  if (command.parent?.getOptionValueSource('format') === 'cli') return command.parent.getOptionValue('format')
  const fixed = FIXED[command.name()]
  const { format = fixed?.[0], output = '' } = command.opts()
  const extension = extname(output)
  const named = EXTENSIONS.get(extension.toLowerCase())
  if (named === undefined || command.getOptionValueSource('format') === 'cli') return format
  const formats = fixed ?? command.options.find(({ long }) => long === '--format')?.argChoices ?? []
  if (formats.includes(named)) return named
  const own = formats.flatMap(one => [...EXTENSIONS].find(([, of]) => of === one)?.[0] ?? [])
  const help = `end the name with ${own.join(', ')} or .txt${fixed === undefined ? ', or add --format' : ''}`
  throw usageError(environment, `\`nines ${command.name()}\` writes no ${extension} file, as in \`${output}\``, help)
}

/** One output would replace the other. */
function requireDistinct(outputs: readonly Output[], environment: Environment): void {
  const flags = new Map<string, string>()
  for (const { flag, file } of outputs) {
    const other = flags.get(identityOf(file))
    if (other !== undefined) throw usageError(environment, `${other} and ${flag} name the same file`)
    flags.set(identityOf(file), flag)
  }
}

/** Null for `--resume`, which only adds to a file, and only to one of its own run. */
function kindWritten({ flag }: Output, command: Command, format: string): FileKind | null {
  switch (flag) {
    case '--resume':
      return null
    case '--trace':
      return 'a trace'
    case '--story':
      return 'a counterexample'
    case '--save-baseline':
      return 'a baseline'
    case '--save-advice':
      return 'saved advice'
    case '--output':
      if (command.opts().shard !== undefined) return 'a part'
      return command.name() === 'schema' ? 'a JSON Schema of scenarios' : kindOfFormat(format)
  }
}

async function requireSameKind({ flag, file }: Output, kind: FileKind | null, environment: Environment): Promise<void> {
  if (kind === null || (file === '-' && flag === '--output')) return
  const bytes = await environment.files.head(file, HEAD_BYTES).catch((error: unknown) => {
    throw fileError(environment, 'write', file, error)
  })
  if (mayReplace(kind, bytes)) return
  const help = `${flag} takes the name of the file to write; name another one`
  throw usageError(environment, `${flag} would replace \`${file}\`, which is not ${kind} as nines wrote it`, help)
}
