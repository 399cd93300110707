import { text, textAs } from './scalar.js'
import { defined, type Located, located, type Shape } from './shape.js'

/** The name of something that the file defines elsewhere. */
export type Reference = Located<string>

export function reference(expected: string): Shape<Reference> {
  const shape = located(textAs(expected))
  return {
    ...shape,
    schema: schemas => defined('name', text.schema(schemas), schemas),
  }
}
