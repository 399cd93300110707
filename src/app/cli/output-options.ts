import { extname } from 'node:path'
import type { Command } from 'commander'
import type { Environment } from './environment.js'
import { usageError } from './failure.js'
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
const WRITTEN = ['--trace', '--story', '--save-baseline', '--save-advice', '--resume', '--output']

/** Sets the format of a command and checks its outputs. This runs before any work, so that a mistake costs no time. */
export function settleOutputs(command: Command, environment: Environment): void {
  const format = formatOf(command, environment)
  if (command.getOptionValue('format') !== undefined) command.setOptionValue('format', format)
  const { light, output } = command.opts()
  if (light && format !== 'html') throw usageError(environment, '--light needs --format html')
  if (format === 'html' && output === undefined && environment.stdout.isTTY)
    throw usageError(environment, 'a web page is not written to a terminal', 'add -o report.html')
  requireDistinct(command, environment)
}

/** That of `--format`, or else that of the extension of `--output`, or else the default. */
function formatOf(command: Command, environment: Environment): string | undefined {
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
function requireDistinct(command: Command, environment: Environment): void {
  const flags = new Map<string, string>()
  for (const flag of WRITTEN) {
    const option = command.options.find(({ long }) => long === flag)
    const file: string | undefined = option && command.getOptionValue(option.attributeName())
    if (file === undefined || file === '/dev/null') continue
    const other = flags.get(identityOf(file))
    if (other !== undefined) throw usageError(environment, `${other} and ${flag} name the same file`)
    flags.set(identityOf(file), flag)
  }
}
