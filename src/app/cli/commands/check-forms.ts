import { type Command, InvalidArgumentError, Option } from 'commander'
import type { Scope } from '../../../results/index.js'
import type { Environment } from '../environment.js'
import { positiveInteger, timeLimit } from '../options.js'
import { format, output, variant, workers } from '../study-options.js'

const EXAMPLES = `Examples:
  $ nines check raft-three-or-five --time 60s
  $ nines check lock.mjs                      your protocol, with three members
  $ nines check lock.yaml --protocol lock.mjs
  $ nines check lock.story.yaml --protocol lock.mjs    play a failing run again
  $ nines check mutants --mutants             which planted bugs would be found
  $ nines check history.edn --model cas-register
`

const largest: Scope = { crashes: 100, writes: 100, reads: 100, terms: 1e15, depth: 1_000_000, states: 20_000_000 }

function names(text: string, before: readonly string[] = []): string[] {
  const found = text
    .split(',')
    .map(name => name.trim())
    .filter(name => name !== '')
  if (found.length === 0) throw new InvalidArgumentError('It must have at least one name.')
  return [...before, ...found]
}

/** PowerShell turns the commas of a list without quotes into spaces. Only the names of properties may have spaces. */
const singleWords = (text: string, before?: readonly string[]): string[] => names(text.replace(/\b +\b/g, ','), before)

function scope(text: string, before: Partial<Scope> = {}): Partial<Scope> {
  const bounds = singleWords(text).map(part => {
    const [, name = '', value] = /^(\w+) *= *(\d+)$/.exec(part.toLowerCase()) ?? []
    if (!Object.hasOwn(largest, name)) {
      throw new InvalidArgumentError(
        `Write for example "crashes=1,depth=12". The bounds are ${Object.keys(largest).join(', ')}.`,
      )
    }
    if (Number(value) > largest[name as keyof Scope])
      throw new InvalidArgumentError(`The maximum of ${name} is ${largest[name as keyof Scope]}.`)
    return [name, Number(value)]
  })
  return { ...before, ...Object.fromEntries(bounds) }
}

export function addCheck(program: Command, environment: Environment, report: (code: number) => void): void {
  program
    .command('check')
    .summary('search for bugs of a protocol, or judge recorded histories')
    .description(
      'Searches for faults and orders of messages that break a property of a protocol, and shortens the counterexample. Plays a scenario that has a schedule. Judges whether recorded histories are linearizable.',
    )
    .argument('<file...>', 'scenario files, protocol modules, or histories; - for standard input')
    .addOption(variant())
    .option('--service <id>', 'the service to check (default: all with a protocol)')
    .addOption(
      new Option('--strategy <name>', 'how to search (default: guided)').choices([
        'guided',
        'random',
        'pct',
        'exhaustive',
      ]),
    )
    .option(
      '--runs <n>',
      'maximum number of runs (default: 2000, or no limit with --time)',
      positiveInteger(1_000_000_000),
    )
    .option('--time <duration>', 'time limit for each service, mutant or history', timeLimit)
    .option('--seed <text>', 'any text; the same seed and runs give the same result')
    .option(
      '--faults <names>',
      'such as "crash,partition", or none (default: all within the budget of the protocol)',
      singleWords,
    )
    .option('--properties <names>', 'such as "one-leader,durability" (default: all that apply)', names)
    .option('--depth <n>', 'pct: number of orderings that a bug needs (default: 1 to 5 in turn)', positiveInteger(100))
    .option(
      '--scope <bounds>',
      'exhaustive: such as "crashes=1,writes=2,reads=1,terms=2,depth=12,states=1000000"',
      scope,
    )
    .option('--no-symmetry', 'exhaustive: tell apart states that differ only by the numbers of members')
    .option('--story <file>', 'where to write the counterexample (default: NAME.story.yaml in this folder)')
    .option('--no-cost', 'do not simulate what a bug costs in a year')
    .option(
      '--refit',
      'mark the steps of a schedule that cannot happen as optional; a counterexample does not need this',
    )
    .option('--shorten', 'go on shortening a counterexample, and write the result to a new file')
    .option('--mutants', 'plant known bugs in the protocol, and list which are found')
    .option('--mutant <name>', 'plant one bug, and print its counterexample')
    .option('--model <name>', 'histories: register, cas-register, multi-register, append, queue, set, counter or lock')
    .option('--initial <value>', 'histories: the value of the object before the first operation')
    .addOption(workers())
    .addOption(format(['text', 'json', 'markdown', 'junit', 'html']))
    .addOption(output())
    .option('-q, --quiet', 'print only the verdicts, and no progress')
    .addHelpText('before', EXAMPLES)
    .action(async (files: string[], options) => {
      const { checkFiles } = await import('./check.js')
      const { color, protocol } = program.opts()
      report(await checkFiles(files, { ...options, color, modules: protocol }, environment))
    })
}
