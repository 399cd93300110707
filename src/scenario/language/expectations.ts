import { say, words } from '../../base/diagnostics/index.js'
import { byForm, isMapTree, isScalarTree, listOf, refine } from '../shape/collection.js'
import { object, preset, required } from '../shape/object.js'
import { report } from '../shape/reading.js'
import { text } from '../shape/scalar.js'
import { defined, type Shape } from '../shape/shape.js'
import { metrics } from '../targets/metrics.js'
import type { ScalarTree } from '../text/tree.js'

/** A line of `expect` that is not parsed yet, because that needs the names of everything else. */
export interface ExpectationLine {
  readonly name: string
  readonly line: ScalarTree | null
}

const longest = 400

/** The parts of an expectation by name. Their allowed values depend on the names in the file. */
const MEASURE = String.raw`(?<metric>[\w\-]+)\s*\(\s*(?<subject>[^\s\(\),]+)\s*(?:,\s*(?<argument>[^\s\(\),]+)\s*(?:,\s*(?<length>[^\s\(\),]+)\s*)?)?\)`
const BOUND = String.raw`\s*(?<op>[<>]=?|[≤≥])\s*(?<value>[^\s<>=](?:.*?[^\s])??)(?:\s+at\s+(?<level>\S+))?\s*$`
const FORM = String.raw`^\s*${MEASURE}${BOUND}`
const DIFFERENCE = String.raw`^\s*difference\s*\(\s*(?:cost|${MEASURE})\s*(?<variants>(?:,[^\(\),]+){0,2})\)${BOUND}`
/** A pattern must not have two groups of the same name. */
const EITHER = `${FORM}|${DIFFERENCE.replace(/\?<\w+>/g, '?:')}`

function partsBy(pattern: string): (written: string) => RegExpExecArray | null {
  const form = new RegExp(pattern, 'du')
  return written => (written.length > longest ? null : form.exec(written))
}

/** The parts of a line with their places; null if it has another form. */
export const partsOf = partsBy(FORM)
export const differenceParts = partsBy(DIFFERENCE)
export const measureParts = partsBy(String.raw`^\s*(?:cost|${MEASURE})\s*$`)

const line: Shape<ScalarTree | null> = {
  ...text,
  expected: 'a target such as `availability(shop) >= 99.95%`',
  read(tree, reading) {
    text.read(tree, reading)
    if (tree.kind !== 'scalar' || tree.type === 'null') return null
    if ((partsOf(tree.text) ?? differenceParts(tree.text)) !== null) return tree
    const help = words(
      tree.text.startsWith('difference')
        ? 'write `difference(downtime(shop)) <= 5m` or `difference(downtime(shop), new, old) < 0s`'
        : 'a target must have the form `metric(subject) >= value`, such as `availability(shop) >= 99.95%` or `latency(users, p99) <= 250ms at 99%`',
    )
    report(reading, 'S119', tree.place, say`this is not a target: ${tree.text}`, { help: [help] })
    return null
  },
  fallback: () => null,
  schema(schemas) {
    const examples = metrics.map(({ example }) => example)
    return defined('expectation', { type: 'string', pattern: EITHER, maxLength: longest, examples }, schemas)
  },
}

const short = refine(line, (read): ExpectationLine => ({ name: '', line: read }))
const long = refine(
  object({ name: preset(text, '', 'its name in reports'), that: required(line, 'the target') }),
  (value): ExpectationLine => ({ name: value.name, line: value.that }),
)

export const expectations = listOf(
  byForm<ExpectationLine>([
    { when: isScalarTree, shape: short },
    { when: isMapTree, shape: long },
  ]),
)

export const isDifference = ({ line }: ExpectationLine): boolean => line !== null && differenceParts(line.text) !== null
