import type { Argument, Command, Option } from 'commander'

/** A word to choose, and its description. */
export interface CompletionWord {
  readonly word: string
  readonly about: string
}

/** What may stand at a place of a command line. Free text has neither words nor files. */
export interface CompletionValue {
  readonly words: readonly CompletionWord[]
  readonly files: boolean
}

export interface Flag {
  /** `--output`, `-o` */
  readonly names: readonly string[]
  readonly about: string
  /** Null for a flag without a value. */
  readonly value: CompletionValue | null
}

export interface CompletionNode {
  /** The program and its commands so far: `nines/calc/budget`. */
  readonly path: string
  readonly flags: readonly Flag[]
  /** Commands and arguments that may follow. */
  readonly next: CompletionValue
}

/** Words that the command line accepts, though commander does not know them. */
export interface ExtraWords {
  /** Shipped scenarios that run without further files. */
  readonly scenarios: readonly CompletionWord[]
  /** Shipped scenarios that can be copied. */
  readonly copies: readonly CompletionWord[]
  readonly codes: readonly CompletionWord[]
}

/** Every command with all that may follow it, from the tree that also parses command lines. */
export function placesOf(program: Command, known: ExtraWords): CompletionNode[] {
  const global = program.options.filter(option => option.long !== '--version')
  const visit = (command: Command, path: string): CompletionNode[] => {
    const help = command.createHelp()
    const commands = help.visibleCommands(command)
    const own = help.visibleOptions(command)
    const flags = [...own, ...global.filter(option => !own.includes(option))]
    const argued = command.registeredArguments.map(argument => takenBy(command.name(), argument, known))
    const place: CompletionNode = {
      path,
      flags: flags.map(option => flagOf(option, known)),
      next: {
        words: [
          ...commands.map(each => ({ word: each.name(), about: each.summary() || each.description() })),
          ...argued.flatMap(value => value.words),
        ],
        files: argued.some(value => value.files),
      },
    }
    return [place, ...command.commands.flatMap(each => visit(each, `${path}/${each.name()}`))]
  }
  return visit(program, program.name())
}

function flagOf(option: Option, { copies }: ExtraWords): Flag {
  const names = [option.long, option.short].filter(name => name !== undefined)
  const [, takes] = /[<[]([^>\]]+)/.exec(option.flags) ?? []
  const words = option.long === '--from' && takes === 'name' ? copies : fixed(option.argChoices)
  return { names, about: option.description, value: takes === undefined ? null : { words, files: takes === 'file' } }
}

/** The commands whose files are scenarios, or the names of shipped ones. */
const WITH_SCENARIOS = ['run', 'solve', 'compare', 'check', 'trace', 'validate', 'print', 'studio']

/** The name of an argument tells what it takes. */
function takenBy(command: string, argument: Argument, { scenarios, codes }: ExtraWords): CompletionValue {
  const name = argument.name()
  if (name === 'code') return { words: codes, files: false }
  const words = name === 'file' && WITH_SCENARIOS.includes(command) ? scenarios : []
  return { words: [...words, ...fixed(argument.argChoices)], files: name === 'file' }
}

const fixed = (choices: readonly string[] = []): CompletionWord[] => choices.map(word => ({ word, about: '' }))
