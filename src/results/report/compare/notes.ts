import type { Note, Verdict } from '../../index.js'

const ON_METHOD = ['R434', 'R439', 'R509']

/** Such a note changes no conclusion. Variants that are still close do only if they leave the verdict open. */
const isOnMethod = ({ code, severity }: Note, verdict: Verdict): boolean =>
  severity === 'note' && (ON_METHOD.includes(code) || (code === 'R433' && verdict !== 'unknown'))

/** The notes that stand beside the answer. */
export const briefNotes = (notes: readonly Note[], verdict: Verdict): Note[] =>
  notes.filter(note => !isOnMethod(note, verdict))

export const methodNotes = (notes: readonly Note[], verdict: Verdict): Note[] =>
  notes.filter(note => isOnMethod(note, verdict))

/** The reader of a page has no command line, so the clauses of a note that are about an option are left out. */
export const notesForPage = (notes: readonly Note[]): Note[] =>
  notes.map(note => {
    const clauses = note.message.split('; ').filter((clause, i) => i === 0 || !/(^|\s)--[a-z]/.test(clause))
    return { ...note, message: clauses.join('; ') }
  })
