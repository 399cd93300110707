/** Warnings about the scenario, as notes of a result. A reader of JSON, JUnit or a page never sees the terminal. */
import { helpOf, messageOf, type Problem } from '../../base/diagnostics/index.js'
import type { Note } from './note.js'

/** The codes of problems in a scenario begin with S, and those of notes on a run with R. */
export const isAboutScenario = ({ code }: Note): boolean => code.startsWith('S')

/** They have no place, so that the result does not depend on the layout of the file. Variants may repeat one. */
export function scenarioWarnings(problems: readonly Problem[]): Note[] {
  const notes = problems
    .filter(({ severity }) => severity === 'warning')
    .map((one): Note => {
      const message = [messageOf(one), ...helpOf(one).slice(0, 1)].join('; ')
      return { code: one.code, severity: 'warning', message }
    })
  return [...new Map(notes.map(note => [`${note.code} ${note.message}`, note])).values()]
}

export const withWarnings = <T extends { readonly notes: readonly Note[] }>(
  result: T,
  problems: readonly Problem[],
): T => ({ ...result, notes: [...scenarioWarnings(problems), ...result.notes] })
