/** Commands and options that other programs have. Commander suggests only similar spellings, such as `--seed` for `--set`. */
import type { Command } from 'commander'
import { operand, shellCommand } from '../../base/diagnostics/index.js'

/** Guessed words, with what they stand for. */
type Guesses = readonly (readonly [guessed: string, meant: string])[]

const COMMANDS: Guesses = [
  ['simulate sim execute exec start test evaluate eval', 'run'],
  ['analyze analyse', 'solve'],
  ['diff rank sweep benchmark', 'compare'],
  ['verify fuzz search', 'check'],
  ['timeline replay debug', 'trace'],
  ['calculate calculator compute nines slo sla downtime', 'calc'],
  ['lint', 'validate'],
  ['show draw diagram graph', 'print'],
  ['serve ui gui web edit', 'studio'],
  ['doc docs man manual', 'explain'],
  ['new create generate scaffold', 'init'],
  ['import convert', 'init --import'],
  ['list ls examples', 'init --list'],
  ['version', '--version'],
]

/** The first row counts whose option the command has. */
const OPTIONS: Guesses = [
  ['json', '--format json'],
  ['csv', '--format csv'],
  ['junit xml', '--format junit'],
  ['markdown md', '--format markdown'],
  ['html', '--output report.html'],
  ['out report save export', '--output'],
  ['iterations runs samples repeat repetitions replications count', '--trials'],
  ['iterations trials samples repeat repetitions count', '--runs'],
  ['set override param parameter define', '--vary'],
  ['threads jobs parallel cores', '--workers'],
  ['verbose debug full', '--details'],
  ['silent brief summary', '--quiet'],
  ['policies strategies algorithms balancer', '--balancers'],
  ['no-color no-colour plain', '--color never'],
]

/** Guessed options for what the scenario states. */
const IN_FILES: Guesses = [
  ['duration horizon length period years months days', 'The `horizon` of the file is the simulated time of a trial'],
  ['target slo sla expect threshold', 'Targets stand under `expect` in the file'],
  [
    'set override param parameter define vary',
    '`nines compare --vary` changes a value, and so does a file that `extends` this one',
  ],
  ['file scenario config input', 'Name the file without an option'],
]

const findMeanings = (guesses: Guesses, word: string): string[] =>
  guesses.flatMap(([guessed, meant]) => (guessed.split(' ').includes(word.toLowerCase()) ? [meant] : []))

function hintForCommand(word: string, program: Command): string | null {
  if (/\.(ya?ml|json)$/i.test(word)) return `Did you mean ${shellCommand(['nines', 'run', operand(word)])}?`
  const parent = program.commands.find(({ commands }) => commands.some(inner => inner.name() === word))
  const [meant] = parent === undefined ? findMeanings(COMMANDS, word) : [`${parent.name()} ${word}`]
  return meant === undefined ? null : `Did you mean nines ${meant}?`
}

function hintForOption(name: string, args: readonly string[], program: Command): string | null {
  const command = program.commands.find(one => args.includes(one.name()))
  const options = [...program.options, ...(command?.options ?? [])].map(({ long }) => long)
  const meant = findMeanings(OPTIONS, name).find(one => options.includes(one.split(' ')[0]))
  if (meant !== undefined) return `Did you mean ${meant}?`
  if (command?.name() === 'check' && name === 'duration') return 'Did you mean --time?'
  return command?.name() === 'calc' ? null : (findMeanings(IN_FILES, name).at(0) ?? null)
}

/** Commander's message with what was probably meant. */
export function withMeant(message: string, args: readonly string[], program: Command): string {
  const [firstLine] = message.split('\n')
  const command = /^error: unknown command '(.*)'$/.exec(firstLine)?.[1]
  const option = /^error: unknown option '--([^=']+)/.exec(firstLine)?.[1]
  const hint = option === undefined ? command && hintForCommand(command, program) : hintForOption(option, args, program)
  return hint ? `${firstLine}\n(${hint})\n` : message
}
