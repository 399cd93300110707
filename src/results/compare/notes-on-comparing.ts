import type { Note } from '../run/result.js'

/** The parts of a scenario that only `nines compare` uses in full. */
interface ForComparing {
  readonly uncertain?: readonly string[]
  readonly differences?: readonly unknown[]
}

export function notesOnComparing({ uncertain, differences }: ForComparing): Note[] {
  const notes: Note[] = []
  if (uncertain !== undefined) {
    const message = `the file gives ${uncertain.length > 1 ? 'ranges' : 'a range'} for ${uncertain.join(', ')}, and this result uses the middle; \`nines compare --what-matters\` tries other values`
    notes.push({ code: 'R430', severity: 'note', message })
  }
  if (differences !== undefined)
    notes.push({ code: 'R431', severity: 'note', message: 'only `nines compare` checks targets on differences' })
  return notes
}
