/** Refuses the command lines of which commander would drop a word, or take it for something else. */
import type { Command } from 'commander'
import { usageError } from './failure.js'
import type { CliIo } from './io.js'
import { listed } from './study-options.js'

/**
 * Refuses an option in the place of a value, as in `--seed --strict`, and further words after `help run`. This runs
 * before commander, which takes the options of outer commands out of the line first.
 */
export function checkWords(program: Command, args: readonly string[], io: CliIo): void {
  let command = program
  const options = [...program.options]
  const operands: string[] = []
  const isOption = (word: string): boolean =>
    word.startsWith('--') || word === '-h' || options.some(({ short }) => short === word.slice(0, 2))
  const awaitsValue = (word: string): boolean => {
    // In `-qo`, the last letter takes the value. In `-oq`, the rest of the word is the value.
    const flags = word.startsWith('--') ? [word] : [...word.slice(1)].map(letter => `-${letter}`)
    const takesValue = (flag: string) => options.some(one => one.required && [one.short, one.long].includes(flag))
    return flags.findIndex(takesValue) === flags.length - 1
  }
  for (let i = 0; i < args.length && args[i] !== '--'; i++) {
    const word = args[i]
    const inner = operands.length === 0 && command.commands.find(one => one.name() === word)
    if (inner) {
      command = inner
      options.push(...inner.options)
    } else if (!/^-./.test(word)) {
      operands.push(word)
    } else if (awaitsValue(word) && isOption(args[++i] ?? '')) {
      const joined = word.startsWith('--') ? `${word}=${args[i]}` : `${word}${args[i]}`
      const help = `write the value after ${word}; if it is \`${args[i]}\`, write \`${joined}\``
      throw usageError(io, `${word} needs a value, but the option \`${args[i]}\` follows it`, help)
    }
  }
  if (command === program && operands[0] === 'help' && operands.length > 2)
    throw usageError(io, '`nines help` takes one command', `write \`nines ${operands.slice(1).join(' ')} --help\``)
}

/** A user may override the values that a script gives these. They say how to work, or choose what to look at. */
const LAST_COUNTS = ['--seed', '--trials', '--runs', '--time', '--workers', '--outage']

/** These collect their values with a parser of their own. */
const COLLECTING = ['--with', '--faults', '--properties', '--scope']

/** Refuses two values for an option that takes one. After `--variant a --variant b`, a PASS would seem to be that of both. */
export function refuseSecondValues(command: Command, io: CliIo): void {
  for (const option of command.options) {
    const { long = '', required, parseArg, argChoices } = option
    if (!required || parseArg === listed || COLLECTING.includes(long)) continue
    if (argChoices !== undefined || LAST_COUNTS.includes(long)) continue
    let earlier: string | undefined
    command.on(`option:${option.name()}`, (value: string) => {
      if (earlier !== undefined && earlier !== value) {
        const message = `${long} takes one value, but has \`${earlier}\` and \`${value}\``
        throw usageError(io, message, 'write the option once')
      }
      earlier = value
    })
  }
  for (const inner of command.commands) refuseSecondValues(inner, io)
}
