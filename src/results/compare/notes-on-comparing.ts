import type { Note } from '../run/result.js'

/** The parts of a scenario that only `nines compare` uses in full. */
interface ForComparing {
  readonly uncertain?: readonly string[]
  readonly differences?: readonly unknown[]
}

export function notesOnComparing({ uncertain, differences }: ForComparing): Note[] {
  const notes: Note[] = []
  if (uncertain !== undefined) {
    const message = `the middle of the range was used for ${uncertain.join(', ')}; \`nines compare --what-matters\` uses all of it`
    notes.push({ code: 'R430', severity: 'note', message })
  }
  if (differences !== undefined)
    notes.push({ code: 'R431', severity: 'note', message: 'only `nines compare` checks targets on differences' })
  return notes
}
