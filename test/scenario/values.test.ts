import { describe, expect, it } from 'vitest'
import { helpOf } from '../../src/base/diagnostics/index.js'
import { editedText, loadScenario, printResolved, scenarioDigest, valuesInText } from '../../src/scenario/index.js'
import { isNeededFor, scaledInputs } from '../../src/scenario/variants/index.js'

const shop = `version: 1
name: Shop
horizon: 1y
values:
  mtbf: 60d # FILL IN
  repair: { detect: 5m, repair: 1h } # FILL IN
  mail-mtbf: 10d
nodes:
  web: { mtbf: $mtbf, repair: $repair }
  db: { mtbf: $mtbf, repair: $repair }
  mail: { mtbf: $mail-mtbf, mttr: 1h }
services:
  orders: { on: db }
  mail: { on: mail }
  shop: { on: web, depends-on: { orders: hard, mail: soft } }
expect: ['availability(shop) >= 99%']
`
const load = (text, variant?) => loadScenario(text, 'own.yaml', { variant, readFile: file => ({ file, text: shop }) })
const codesOf = text => load(text).problems.map(({ code }) => code)
const digestOf = (text, variant?) => scenarioDigest(load(text, variant).scenario)
const withDb = shop.replace(
  'db: { mtbf: $mtbf, repair: $repair }',
  'db: { mtbf: 60d, repair: { detect: 1m, repair: 1h } }',
)

describe('named values', () => {
  it('are printed as a file of the same meaning, with their origins', () => {
    const printed = printResolved(load(shop))
    expect(printed).toMatch(/mtbf: \{ exponential: 60d \} +# own\.yaml:5, \$mtbf/)
    expect(codesOf(printed)).toEqual([])
    expect(digestOf(printed)).toBe(digestOf(shop))
  })

  it('are replaced as a whole by an extending file, and are then no placeholders', () => {
    const own = 'extends: shop.yaml\nvalues: { repair: { repair: 2h } }'
    expect(digestOf(own)).toBe(digestOf(shop.replace('{ detect: 5m, repair: 1h }', '{ repair: 2h }')))
    expect([shop, own].map(text => load(text).scenario.placeholders)).toEqual([2, 1])
  })

  it('are neither placeholders nor mistakes once an extending file has replaced every use', () => {
    const { scenario, problems } = load('extends: shop.yaml\nnodes: { web: { mtbf: 9d }, db: { mtbf: 9d } }')
    expect([scenario.placeholders, problems]).toEqual([1, []])
  })

  it('change at one place only by a path into them, in a variant, in advice and in the text', () => {
    const edits = [{ path: ['nodes', 'db', 'repair', 'detect'], value: '1m' }]
    expect(digestOf(`${shop}variants: { quick: { nodes.db.repair.detect: 1m } }`, 'quick')).toBe(digestOf(withDb))
    expect(scenarioDigest(load(shop).draft.withEdits(edits).scenario)).toBe(digestOf(withDb))
    expect(digestOf(editedText(shop, edits))).toBe(digestOf(withDb))
    expect(load(shop).draft.timing('db: crash', 'up', 2)).toEqual([{ path: ['nodes', 'db', 'mtbf'], value: '120d' }])
  })

  it.each([
    ['$mail-mtbf,', '$mail-mtfb,', 'S180'],
    ['mail-mtbf: 10d', 'mail-mtbf: $mtbf', 'S181'],
    ['mtbf: $mail-mtbf', 'mtbf: { uncertain: $mail-mtbf }', 'S182'],
    ['values:', 'values:\n  $spare: 1h', 'S117'],
    ['values:', 'certainty: 100%\nvalues:', 'S184'],
  ])('report `%s` written as `%s` once', (right, wrong, code) => {
    expect(codesOf(shop.replace(right, wrong))).toEqual([code])
  })

  it('suggest the name that an extending file has misspelt', () => {
    const [problem] = load('extends: shop.yaml\nvalues: { mail-mtfb: 1d }').problems
    expect([problem.code, helpOf(problem)]).toEqual(['S185', ['did you mean `mail-mtbf`?']])
  })

  it('are the inputs, of which a target needs those of its hard dependencies', () => {
    const { scenario, original } = load(shop)
    const inputs = scaledInputs(original.tree, 2)
    const needed = inputs.filter(input => isNeededFor(scenario.expectations[0], original, input))
    expect(inputs.map(({ name }) => name)).toEqual(['mtbf', 'repair.detect', 'repair.repair', 'mail-mtbf'])
    expect(needed).toEqual(inputs.slice(0, 3))
  })

  it('are offered to the editor', () => {
    expect(valuesInText(shop.replace('$mtbf', '$'))[0]).toEqual({ key: 'mtbf', text: '60d' })
  })

  it('leave `certainty` out of a scenario without ranges', () => {
    expect(load(`${shop}certainty: 90%`).scenario).not.toHaveProperty('certainty')
  })
})
