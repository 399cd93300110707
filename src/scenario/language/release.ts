/** The key `release` of a preset, with the defaults and limits that follow from it. */
import { isSince, type KeyValues, type ReleaseChange, type Releases } from '../../algorithms/protocols/index.js'
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { formatDuration } from '../../base/units/index.js'
import { refine } from '../shape/collection.js'
import { type FieldsOf, type KeyFields, object, type Refusals } from '../shape/object.js'
import { failedSince, type Reading, readingAside, report, reportWarning } from '../shape/reading.js'
import type { KeyRule } from '../shape/rule.js'
import { replacing, scalar } from '../shape/scalar.js'
import type { Located, Shape } from '../shape/shape.js'
import { entryOf, type Place, type ScalarTree, type Tree, treeOf, withEntry } from '../text/tree.js'

/** Packages and clouds add a suffix, as in `v1.32.3-eks-4096722`. */
const PATTERN = /^v?(\d{1,4}(?:\.\d{1,4}){0,2})(?:[-+][\w.+~-]+)?$/

const numbersIn = (text: string): string | null => PATTERN.exec(text)?.[1] ?? null

/** A release by its numbers. They are taken from the text, because as a number of YAML 1.20 is 1.2. */
export function releaseShape(releases: Releases): Shape<string> {
  const { newest } = releases
  const written = scalar<string>({
    expected: `a release such as \`${newest}\``,
    parse(text) {
      const value = numbersIn(text)
      return value === null ? { ok: false, reason: 'this is not the number of a release' } : { ok: true, value }
    },
    fallback: newest,
    schema: {
      anyOf: [
        { type: 'number', minimum: 0 },
        { type: 'string', pattern: PATTERN.source, examples: [newest] },
      ],
    },
  })
  return refine(
    written,
    release => release,
    (release, tree, reading) => checkKnown(releases, release, tree as ScalarTree, reading),
  )
}

function checkKnown({ product, oldest, newest }: Releases, release: string, tree: ScalarTree, reading: Reading): void {
  const known = words(`the preset knows ${product} ${oldest} to ${newest}`)
  if (!isSince(newest, release)) {
    const help = [words(`the defaults and limits of ${newest} apply; write those that have changed since`)]
    report(reading, 'S336', tree.place, say`${known}, but not ${release}`, { help }, 'warning')
  }
  if (isSince(release, oldest)) return
  // A tool that writes YAML or JSON may have dropped the zero.
  const meant = `${release}0`
  const details =
    /^\d+\.\d$/.test(release) && isSince(meant, oldest) && isSince(newest, meant)
      ? { suggestion: replacing(tree, meant, say`did you mean ${meant}?`) }
      : { help: [words('remove `release`, and write the defaults of your release as keys')] }
  report(reading, 'S264', tree.place, say`${known}, but not ${release}`, details)
}

/** The keys of a preset, among them `release`. Defaults, values and warnings follow the release that a file names. */
export function presetObject<F extends KeyFields>(
  releases: Releases,
  fields: F,
  rules: readonly KeyRule[] = [],
  refused: Refusals = {},
): Shape<FieldsOf<F>> {
  const shape = object(fields, rules, refused)
  const writtenAt = (tree: Tree, key: string): Tree | undefined =>
    (entryOf(tree, key) ?? entryOf(tree, fields[key].alias ?? key))?.value
  const withDefaults = (tree: Tree): Tree => {
    const release = releaseIn(tree)
    if (release === null || tree.kind !== 'map') return tree
    return Object.entries(defaultsOf(releases, release))
      .filter(([key]) => key in fields && writtenAt(tree, key) === undefined)
      .reduce((all, [key, value]) => withEntry(all, key, treeOf(value, tree.place)), tree)
  }
  return {
    ...shape,
    complete: tree => shape.complete(withDefaults(tree)),
    read(tree, reading) {
      const before = reading.problems.length
      const read: { [key: string]: unknown } = shape.read(withDefaults(tree), reading)
      if (failedSince(reading, before)) return read as FieldsOf<F>
      const placeOf = (key: string): Place => writtenAt(tree, key)?.place ?? { ...tree.place, byDefault: true }
      const preset = { product: releases.product, release: releaseIn(tree), fields, read, placeOf, reading }
      for (const change of releases.changes) {
        if (preset.release === null) warnOfDefaults(preset, change)
        if (preset.release === null || isSince(preset.release, change.since)) applyLimits(preset, change)
        else refuseAdded(preset, change)
      }
      return read as FieldsOf<F>
    },
  }
}

function releaseIn(tree: Tree): string | null {
  const written = entryOf(tree, 'release')?.value
  return written?.kind === 'scalar' ? numbersIn(written.text) : null
}

/** Of several changes of one default, the nearest to the release counts. */
function defaultsOf({ changes }: Releases, release: string): NonNullable<ReleaseChange['after']> {
  const later = changes.filter(({ since }) => !isSince(release, since)).map(({ before }) => before)
  const earlier = changes.filter(({ since }) => isSince(release, since)).map(({ after }) => after)
  return Object.assign({}, ...later.reverse(), ...earlier)
}

/** The keys of a preset as a file has them. */
interface ReadPreset {
  readonly product: string
  readonly release: string | null
  readonly fields: KeyFields
  readonly read: { [key: string]: unknown }
  readonly reading: Reading
  placeOf(key: string): Place
}

const isLocated = (value: unknown): value is Located<unknown> =>
  typeof value === 'object' && value !== null && 'place' in value

const unplaced = (value: unknown): unknown => (isLocated(value) ? value.value : value)

const valuesOf = ({ read }: ReadPreset): KeyValues =>
  Object.fromEntries(Object.entries(read).map(([key, value]) => [key, unplaced(value)]))

const NAME_IT: Phrase = words('state your version of the product with `release`')

/** The later defaults prevent failures, so a file that lacks them raises no doubt. */
function warnOfDefaults(preset: ReadPreset, { since, after = {}, matters }: ReleaseChange): void {
  const { product, fields, placeOf, reading } = preset
  const [key] = Object.keys(after).filter(key => key in fields && placeOf(key).byDefault)
  if (key === undefined || matters?.(valuesOf(preset)) === false) return
  const message = say`${words(`since ${product} ${since}`)}, the default of ${key} is ${String(after[key])}, and this file gets ${String(fields[key].preset)}`
  reportWarning(reading, 'S335', placeOf(key), message, [say`${NAME_IT}, or set ${key} yourself`])
}

function applyLimits(preset: ReadPreset, { since, limits }: ReleaseChange): void {
  const { product, release, read, placeOf, reading } = preset
  const broken = limits?.(valuesOf(preset)) ?? []
  for (const { key, used, rule } of broken) {
    // Defaults share their place, and a place has one report.
    const together = broken.filter(other => placeOf(other.key).start === placeOf(key).start && other.used !== null)
    const instead = together.map(other => `\`${other.key}: ${formatDuration(other.used!)}\``).join(' and ')
    const effect = used === null ? 'refuses this' : `uses ${instead}`
    if (release === null) {
      reportWarning(reading, 'S335', placeOf(key), words(`since ${since}, ${product} ${effect}`), [NAME_IT, rule], {})
      continue
    }
    const message = words(`${product} ${release} ${effect}`)
    if (used === null) {
      report(reading, 'S260', placeOf(key), message, { help: [rule] })
    } else {
      const help = [rule, words('the results are for the value that the product uses')]
      report(reading, 'S334', placeOf(key), message, { help }, 'warning')
      const written = read[key]
      read[key] = isLocated(written) ? { ...written, value: used } : used
    }
  }
}

function refuseAdded(preset: ReadPreset, { since, adds = [] }: ReleaseChange): void {
  const { product, release, fields, read, placeOf, reading } = preset
  for (const added of adds) {
    const [key, word] = added.split(': ')
    if (!(key in fields) || placeOf(key).byDefault) continue
    const meant = word && unplaced(fields[key].shape.read(treeOf(word, placeOf(key)), readingAside()))
    if (word !== undefined && meant !== unplaced(read[key])) continue
    const message = say`${added} came with ${words(`${product} ${since}`)}, and the release is ${release!}`
    report(reading, 'S265', placeOf(key), message, { help: [words('remove it, or write a later `release`')] })
  }
}
