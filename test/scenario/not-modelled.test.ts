import { describe, expect, it } from 'vitest'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario, printResolved, scenarioDigest } from '../../src/scenario/index.js'
import { patchesOf, readVariant } from '../../src/scenario/variants/index.js'

const FACT = 'web.yaml:12: nodeSelector binds its pods to one host # of "three"'
const system = `version: 1
name: shop
horizon: 1y
nodes: { web: { count: 2, mtbf: 60d, mttr: 5m } }
services: { web: { on: web }, shop: { depends-on: web } }
`
const draft = `${system}not-modelled: { web: [${JSON.stringify(FACT)}] }\n`

const load = text => loadScenario(text, 'top.yaml', { readFile: file => ({ file, text: draft }) })
const factsIn = ({ scenario }) => scenario.services.map(service => service.notModelled)

describe('not-modelled', () => {
  it('belongs to the service that it names', () => {
    expect(factsIn(load(draft))).toEqual([[FACT], undefined])
  })

  it.each([`${system}not-modelled: { web: [] }`, 'extends: draft.yaml\nnot-modelled: { web: null }'])(
    'leaves no trace once its entry is removed',
    text => expect(scenarioDigest(load(text).scenario)).toBe(scenarioDigest(load(system).scenario)),
  )

  it('refuses an unknown service, and suggests the right one', () => {
    const [problem] = load(`${system}not-modelled: { shpo: [one host] }`).problems
    expect(messageOf(problem)).toBe('there is no service `shpo`')
    expect(problem.suggestion.edits[0].replacement).toBe('shop')
  })

  it('survives printing', () => {
    expect(factsIn(load(printResolved(load(draft))))).toEqual([[FACT], undefined])
  })

  it('stays in a variant unless that removes it', () => {
    const file = load(`${draft}variants: { more: { nodes.web.count: 3 }, judged: { not-modelled.web: null } }`)
    const facts = patchesOf(file).map(patch => factsIn(readVariant(file, patch, []))[0])
    expect(facts).toEqual([[FACT], undefined])
  })
})
