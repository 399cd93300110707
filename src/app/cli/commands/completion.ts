import type { Command } from 'commander'
import { pages } from '../../../base/diagnostics/index.js'
import type { Environment } from '../environment.js'
import { EXIT } from '../io.js'
import { bashScript } from './completion-bash.js'
import { fishScript } from './completion-fish.js'
import { type CompletionNode, placesOf } from './completion-tree.js'
import { zshScript } from './completion-zsh.js'
import { questionsOfShipped, type ShippedQuestion } from './init-shipped.js'

const SCRIPTS = { bash: bashScript, zsh: zshScript, fish: fishScript } satisfies {
  [shell: string]: (places: readonly CompletionNode[]) => string
}

export type Shell = keyof typeof SCRIPTS

/** Prints the completion script of a shell. */
export async function completion(shell: Shell, program: Command, environment: Environment): Promise<number> {
  const shipped = await questionsOfShipped(environment)
  const chosen = (all: readonly ShippedQuestion[]) => all.map(({ name, question }) => ({ word: name, about: question }))
  const places = placesOf(program, {
    scenarios: chosen(shipped.filter(({ needsModule }) => !needsModule)),
    copies: chosen(shipped),
    codes: pages.map(({ code, title }) => ({ word: code, about: title })),
  })
  environment.stdout.write(SCRIPTS[shell](places))
  return EXIT.ok
}
