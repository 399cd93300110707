/** Moves the placeholders of a draft to `values`, where a file that extends the draft can replace them. */
import { byText } from '../../../base/numerics/index.js'
import { quantityOf } from '../../variants/index.js'
import { entry, type OutputEntry } from '../entry.js'
import { figures } from '../figures.js'

interface Leaf {
  readonly written: OutputEntry
  readonly path: readonly string[]
}

/** Entries that are written as comments use no value. */
const leavesOf = (entries: readonly OutputEntry[], above: readonly string[] = []): Leaf[] =>
  entries.flatMap(written => {
    const path = [...above, written.key]
    if (written.off) return []
    return typeof written.value === 'string' ? [{ written, path }] : leavesOf(written.value, path)
  })

/** The names of those that have one. An entry that is alone in its `group` keeps its value in place. */
export function namesOf(entries: readonly OutputEntry[]): (written: OutputEntry) => string | undefined {
  const groups = Map.groupBy(entries, ({ group }) => group)
  return ({ name, group }) => (group === undefined || groups.get(group)!.length > 1 ? name : undefined)
}

/** These numbers say how members work together, or name something. Twice as much of them means nothing. */
const CHOICES = /^(-|needs|quorum|acks|w|replication_factor|other-replicas|error-status|release)$/

/** A time, a rate, a share, an amount or a distribution. Other guesses describe the structure, and stay where they apply. */
function isGuessedFigure({ guessed, key, value }: OutputEntry): boolean {
  if (guessed !== true || typeof value !== 'string' || CHOICES.test(key)) return false
  return value
    .replace(/^\{ (exponential|timeout): (.*) \}$/, '$2')
    .split('..')
    .every(quantityOf)
}

const RESERVED: ReadonlySet<string | undefined> = new Set(Object.values(figures).map(({ name }) => name))

/** `web-start` for `kubernetes.deployments.web.start`. It follows from the path alone, so a second import keeps it. */
function nameAt(path: readonly string[]): string {
  const owner = path[0] === 'kubernetes' && path.length > 2 ? 2 : 1
  return [...new Set([path[owner], path[path.length - 1]])].join('-')
}

/** A name of a value begins with a letter. */
const valid = (name: string): string => name.replace(/[^\p{L}\p{N}_.-]+/gu, '-').replace(/^(?=\P{L})/u, 'of-')

const WHERE_FROM =
  '`nines explain NAME` gives the basis of a placeholder, and a way to measure your own figure. "Starting values" in docs/model/nodes.md has them all.'

/** The entries with `$name` in place of each placeholder that has a name, and `values` before the first section. */
export function withNamedValues(entries: readonly OutputEntry[]): OutputEntry[] {
  const leaves = leavesOf(entries)
  const sharedName = namesOf(leaves.map(({ written }) => written))
  const single = leaves.filter(({ written }) => written.name === undefined && isGuessedFigure(written))
  const rivals = Map.groupBy(single, ({ path }) => nameAt(path))
  const values = new Map<string, OutputEntry>()
  const nameOf = (written: OutputEntry, path: readonly string[]): string | undefined => {
    if (written.name !== undefined || !isGuessedFigure(written)) return sharedName(written)
    const short = nameAt(path)
    return RESERVED.has(short) || rivals.get(short)!.length > 1 ? path.join('-') : short
  }
  const visit = (written: OutputEntry, above: readonly string[]): OutputEntry => {
    const path = [...above, written.key]
    if (written.off) return written
    if (typeof written.value !== 'string') return { ...written, value: written.value.map(one => visit(one, path)) }
    const wanted = nameOf(written, path)
    if (wanted === undefined) return written
    const name = valid(wanted)
    if (!values.has(name)) {
      const value = isGuessedFigure(written) ? `{ placeholder: ${written.value} }` : written.value
      values.set(name, { ...written, key: name, value })
    }
    return entry(written.key, `$${name}`)
  }
  const named = entries.map(one => visit(one, []))
  if (values.size === 0) return named
  const sorted = [...values.values()].sort((a, b) => byText(a.key, b.key))
  const firstSection = named.findIndex(({ value }) => typeof value !== 'string')
  return named.toSpliced(
    firstSection,
    0,
    entry('values', sorted, undefined, sorted.some(({ guessed }) => guessed) ? WHERE_FROM : undefined),
  )
}
