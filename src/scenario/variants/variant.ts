import { hasErrors, type Problem, say } from '../../base/diagnostics/index.js'
import { UNTARGETED_FAULT } from '../lint/without-effect.js'
import { type Original, readTree } from '../load.js'
import type { Scenario } from '../scenario.js'
import { entryOf, type MapEntry, type MapTree, withoutKeys, withText } from '../text/tree.js'
import { patched } from './patch.js'

/** Changes to a file, with a name. */
export interface Patch {
  readonly name: string
  readonly changes: readonly MapEntry[]
}

/** The entries of `variants:`. */
export function patchesOf({ tree }: Original): Patch[] {
  const written = entryOf(tree, 'variants')?.value
  if (written?.kind !== 'map') return []
  return written.entries.map(({ key, value }) => ({ name: key, changes: value.kind === 'map' ? value.entries : [] }))
}

/** Reads a file with another horizon, in microseconds. Its targets are left out, because they may need the old one. */
export function withHorizon(original: Original, horizon: number, problems: Problem[]): ReturnType<typeof readVariant> {
  const tree = withoutKeys(original.tree, ['expect'])
  const changes = [{ key: 'horizon', keyPlace: tree.place, value: withText(tree, `${horizon}us`) }]
  return readVariant({ ...original, tree }, { name: '', changes }, problems)
}

/** Reads a file with changes. Problems are added to the list unless it has them. Null if there are errors. */
export function readVariant(
  original: Original,
  { name, changes }: Patch,
  problems: Problem[],
): { readonly scenario: Scenario; readonly tree: MapTree } | null {
  const found: Problem[] = []
  const tree = patched(withoutKeys(original.tree, ['variants']), changes, found)
  const scenario = hasErrors(found) ? null : readTree(tree, original.readFile, found, original.tree).scenario
  for (const problem of found) {
    const { code, span } = problem
    // To take a fault away from the targets is what many variants are for.
    if (code === UNTARGETED_FAULT) continue
    if (problems.some(old => old.code === code && old.span?.file === span?.file && old.span?.start === span?.start))
      continue
    problems.push({ ...problem, help: [...problem.help, say`this concerns the variant ${name}`] })
  }
  return scenario === null || hasErrors(found) ? null : { scenario, tree }
}
