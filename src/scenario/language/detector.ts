import { type DetectorConfig, detectors } from '../../algorithms/detectors/index.js'
import { filled } from '../../base/options/index.js'
import { byForm, isMapTree, isScalarTree, refine } from '../shape/collection.js'
import { type KeyField, maybe, object } from '../shape/object.js'
import { readingAside } from '../shape/reading.js'
import { exactlyOne, type KeyRule, needs } from '../shape/rule.js'
import { choice } from '../shape/scalar.js'
import { type Located, located, type Shape } from '../shape/shape.js'
import { type Tree, treeOf } from '../text/tree.js'
import { fieldsOf, keyOf, shapeOf, valuesOf } from './policy-options.js'

const fields: { [key: string]: KeyField<unknown> } = {}
const rules: KeyRule[] = [exactlyOne(detectors.map(({ name }) => name))]

for (const { name, description } of detectors) {
  if (description.main === null) {
    fields[name] = maybe(object(fieldsOf(description.options)), description.about)
    continue
  }
  for (const [option, kind] of Object.entries(description.options)) {
    if (option === description.main) {
      fields[name] = maybe(located(shapeOf(kind)), kind.about, { misspellings: description.misspellings })
    } else {
      fields[keyOf(option)] = maybe(shapeOf(kind), kind.about)
      rules.push(needs(keyOf(option), [name]))
    }
  }
}

/** The keys of all detectors, and the rules that keep those of different detectors apart. */
export { fields as detectorFields, rules as detectorRules }

type Body = { readonly [key: string]: unknown }

/** The detector that these keys describe, with the place of its main value. */
export function detectorOf(body: Body, tree: Tree): Located<DetectorConfig> {
  const { name, description } = detectors.find(one => body[one.name] !== null) ?? detectors[0]
  const { main, options } = description
  const own = body[name] ?? fields[name].shape.fallback()
  const { value, place } = main === null ? { value: null, place: tree.place } : (own as Located<unknown>)
  const read = main === null ? (own as Body) : { ...body, [keyOf(main)]: value }
  return { value: { kind: name, ...filled(options, valuesOf(options, read)) } as DetectorConfig, place }
}

const long = refine(object(fields, rules), detectorOf)

/** A detector whose options are in a map may be written as a single word, because all options have defaults. */
const word = refine(
  choice(detectors.filter(({ description }) => description.main === null).map(({ name }) => name)),
  (name, tree) => long.read(treeOf({ [name]: {} }, tree.place), readingAside()),
)

/** `{ timeout: 5s }`, `{ missed: 3 }`, `{ phi: {…} }` or `phi`. */
export const detector: Shape<Located<DetectorConfig>> = {
  ...byForm<Located<DetectorConfig>>([
    { when: isMapTree, shape: long },
    { when: isScalarTree, shape: word },
  ]),
  complete: tree => long.complete(tree.kind === 'scalar' ? treeOf({ [tree.text]: {} }, tree.place) : tree),
}
