import { join } from 'node:path'
import type { Command } from 'commander'

/** The page of each command, below `docs`. A subcommand has that of its command. */
const PAGES: Readonly<Record<string, string>> = {
  nines: 'README.md',
  run: 'guides/read-a-report.md',
  solve: 'guides/improve.md',
  compare: 'guides/compare.md',
  check: 'protocols/check.md',
  trace: 'guides/pages.md',
  calc: 'guides/calculator.md',
  history: 'guides/incident-history.md',
  report: 'guides/pages.md',
  studio: 'guides/pages.md',
  merge: 'guides/ci.md',
  validate: 'reference/scenario.md',
  print: 'reference/scenario.md',
  schema: 'start/install.md',
  explain: 'glossary.md',
  init: 'start/tutorial.md',
  completion: 'start/install.md',
}

/** Ends the help of a command and of all its subcommands with the path of a page in the installed package. */
export function addManual(command: Command, home: string, outer = PAGES.nines): void {
  const page = PAGES[command.name()] ?? outer
  command.addHelpText('after', `\nManual: ${join(home, 'docs', page)}`)
  for (const inner of command.commands) addManual(inner, home, page)
}
