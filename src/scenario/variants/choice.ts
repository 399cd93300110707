import { hasErrors, listing, type Problem, problem, say, suggest, words } from '../../base/diagnostics/index.js'
import { fields } from '../language/root.js'
import { readingAside } from '../shape/reading.js'
import { printTree } from '../text/print-tree.js'
import { entryOf, type MapEntry, type MapTree, spanOf, withoutKeys } from '../text/tree.js'
import { patched } from './patch.js'

/** Name of a file without the changes in its `variants`, unless one of them has it. */
const BASE = 'base'

function variantsIn(tree: MapTree): readonly MapEntry[] {
  const written = entryOf(tree, 'variants')?.value
  return written?.kind === 'map' ? written.entries : []
}

/** One variant as a file without `variants`. Its values keep their places. Null after a report. */
export function variantTree(tree: MapTree, name: string, problems: Problem[]): MapTree | null {
  const section = entryOf(tree, 'variants')?.value
  if (section !== undefined) fields.variants.shape.read(section, readingAside(problems))
  if (hasErrors(problems)) return null
  const variants = variantsIn(tree)
  const unchanged = withoutKeys(tree, ['variants'])
  const changes = variants.find(({ key }) => key === name)?.value
  if (changes?.kind === 'map') return patched(unchanged, changes.entries, problems)
  if (name === BASE && variants.length > 0) return unchanged
  problems.push(unknownVariant(tree, name))
  return null
}

function unknownVariant(tree: MapTree, name: string): Problem {
  const names = variantsIn(tree).map(({ key }) => key)
  const meant = suggest(name, names)
  const known =
    names.length === 0
      ? words('it has no `variants`; leave out --variant')
      : say`its variants: ${listing(names, 'and')}`
  const place = entryOf(tree, 'variants')?.keyPlace
  return problem('S201', 'error', say`${tree.place.source.file} has no variant ${name}`, {
    ...(place && { span: spanOf(place) }),
    help: meant === null ? [known] : [say`did you mean ${meant}?`, known],
  })
}

/** The names of a file's variants, and the first that changes nothing. Texts are compared, so no variant is resolved. */
export function variantNamesIn(tree: MapTree): { variants?: string[]; variant?: string } {
  const variants = variantsIn(tree)
  if (variants.length === 0) return {}
  const unchanged = withoutKeys(tree, ['variants'])
  const text = printTree(unchanged)
  const same = variants.find(({ value }) => {
    const problems: Problem[] = []
    return (
      value.kind === 'map' && printTree(patched(unchanged, value.entries, problems)) === text && problems.length === 0
    )
  })
  return { variants: variants.map(({ key }) => key), ...(same && { variant: same.key }) }
}
