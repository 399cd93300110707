import type { Note } from './note.js'

/** The code of the warning that a service meets its target on time, while its requests fail beyond that budget. */
export const CONTRADICTED = 'R539'

export const isContradicted = (notes: readonly Note[], service: string): boolean =>
  notes.some(({ code, services }) => code === CONTRADICTED && services?.includes(service))
