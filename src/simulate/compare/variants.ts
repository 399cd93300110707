import { suggest } from '../../base/diagnostics/index.js'
import type { ComparedAxis } from '../../results/index.js'
import { type Scenario, scenarioDigest } from '../../scenario/index.js'
import { type MapTree, type Patch, patchesOf, printTree, readVariant } from '../../scenario/variants/index.js'
import { axesOf } from './axes.js'
import { CannotCompare, type ComparedFile, type ComparisonInput } from './request.js'

export interface Variant {
  readonly name: string
  /** Other names that a user may type for it: its file, its values. */
  readonly aliases: readonly string[]
  /** Index of its value on each axis. */
  readonly at: readonly number[]
  readonly scenario: Scenario
  readonly tree: MapTree
  readonly text: string
}

/** A variant of the only axis, with its place on it. */
export interface PointOfRange<V> {
  readonly label: string
  readonly number: number
  readonly variant: V
}

export interface ReadVariants {
  readonly variants: Variant[]
  readonly axes: ComparedAxis[]
  /** Present if the only axis is a range: a variant near the middle between two of its numbers, or null for one with errors. */
  readonly between?: (low: number, high: number) => PointOfRange<Variant> | null
}

const MOST_VARIANTS = 500

/** Name of a file without the changes in its `variants`. */
export const BASE = 'base'

/** Every combination of a file, one of its `variants`, and one value of each `--vary`. */
export function variantsOf(input: ComparisonInput): ReadVariants {
  const varied = axesOf(input)
  // A single value is a setting of all variants, and not part of their names.
  const settings = varied.flatMap(({ patches }) => (patches.length === 1 ? patches : []))
  const axes = varied.filter(({ patches }) => patches.length > 1)
  const starts = input.files.flatMap(file => startsOf(file, input))
  const count = axes.reduce((all, { patches }) => all * patches.length, starts.length)
  if (count > MOST_VARIANTS) {
    const help = 'use fewer values or --points; --what-matters finds the inputs that are worth varying'
    throw new CannotCompare(`this makes ${count} variants; the maximum is ${MOST_VARIANTS}`, help, count)
  }
  const named = starts.length > 1 || axes.length === 0
  const places = axes.reduce<number[][]>((all, axis) => all.flatMap(at => axis.patches.map((_, i) => [...at, i])), [[]])
  const variants = starts.flatMap((start, s) =>
    places.map((at): Variant => {
      const patches = at.map((i, a) => axes[a].patches[i])
      const name = [...(named ? [start] : []), ...patches].map(patch => patch.name).join(' ')
      const changes = [start, ...settings, ...patches].flatMap(patch => patch.changes)
      const read = readVariant(start.file.original, { name, changes }, input.problems)
      if (read === null) throw new CannotCompare()
      const labels = at.map((i, a) => axes[a].labels[i])
      const aliases = [
        start.file.file,
        labels.join(' '),
        labels.map((label, a) => `${axes[a].name}=${label}`).join(' '),
      ]
      return {
        name,
        aliases,
        at: named ? [s, ...at] : at,
        scenario: read.scenario,
        tree: read.tree,
        text: printTree(read.tree),
      }
    }),
  )
  const twice = variants.find(({ name }, i) => variants.findIndex(other => other.name === name) < i)
  if (twice !== undefined) throw new CannotCompare(`the variant \`${twice.name}\` is given twice`)
  const own = { name: 'variant', labels: starts.map(({ name }) => name), numbers: null, unit: '' }
  const between = (low: number, high: number): PointOfRange<Variant> | null => {
    const { patch, label, number } = axes[0].between!(low, high)
    const changes = [starts[0], ...settings, patch].flatMap(one => one.changes)
    const read = readVariant(starts[0].file.original, { name: patch.name, changes }, [])
    if (read === null) return null
    const { scenario, tree } = read
    return { label, number, variant: { name: patch.name, aliases: [], at: [], scenario, tree, text: printTree(tree) } }
  }
  return {
    variants,
    axes: [...(named ? [own] : []), ...axes.map(({ patches: _, between: __, ...axis }) => axis)],
    ...(!named && axes.length === 1 && axes[0].between && { between }),
  }
}

/** The `variants` of a file. The file itself takes part unless one of them equals it, or has its name. */
function startsOf(
  file: ComparedFile,
  { files, request }: ComparisonInput,
): (Patch & { readonly file: ComparedFile })[] {
  // The library labels an object as `<NAME>`.
  const stem = ({ file: path }: ComparedFile): string => path.replace(/^.*[/\\]|\.(ya?ml|json)$|^<|>$/gi, '')
  const own = files.some(other => other !== file && stem(other) === stem(file)) ? file.file : stem(file)
  // `--balancers` asks its own question of the file, as `nines run` does.
  const patches = request.balancers === undefined ? patchesOf(file.original) : []
  if (patches.length === 0) return [{ name: own, changes: [], file }]
  const digest = scenarioDigest(file.scenario)
  const isBase = (patch: Patch): boolean => {
    const read = readVariant(file.original, patch, [])
    return patch.name === BASE || (read !== null && scenarioDigest(read.scenario) === digest)
  }
  const all =
    patches.length > MOST_VARIANTS || patches.some(isBase) ? patches : [{ name: BASE, changes: [] }, ...patches]
  return all.map(({ name, changes }) => ({ name: files.length > 1 ? `${own} ${name}` : name, changes, file }))
}

/** Index of the variant that a user names. */
export function variantNamed(variants: readonly Variant[], name: string): number {
  const exact = variants.findIndex(variant => variant.name === name)
  if (exact >= 0) return exact
  const found = variants.filter(({ aliases }) => aliases.includes(name))
  if (found.length === 1) return variants.indexOf(found[0])
  const names = variants.map(variant => variant.name)
  const meant = suggest(name, names)
  const listed = `the variants are ${names.slice(0, 8).join(', ')}${names.length > 8 ? ' and others' : ''}`
  throw new CannotCompare(`there is no variant \`${name}\``, meant === null ? listed : `did you mean \`${meant}\`?`)
}
