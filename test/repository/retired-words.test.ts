import * as ts from 'typescript/ast'
import { describe, expect, it } from 'vitest'
import { treeOf } from '../../scripts/syntax-tree.mjs'
import { sourcesUnder } from '../support/sources.js'

/** Words that a reader must decode, each with the term of the field. */
const RETIRED = new Map(
  Object.entries({
    agenda: 'queue',
    awake: 'ageing share',
    circumstance: 'context',
    complaint: 'error',
    dice: 'random choices',
    duel: 'pairwise test',
    flaw: 'error',
    foresee: 'schedule',
    habit: 'behaviour',
    happening: 'event',
    inquiry: 'input',
    law: 'distribution',
    mend: 'fix',
    mended: 'corrected',
    parcel: 'batch',
    patience: 'timeout',
    said: 'parsed or text',
    slip: 'misspelling',
    striker: 'interruption',
    team: 'pool',
    unreplaced: 'unelectable',
    youth: 'initial transient',
  }),
)

/** Fields of public types, results and trace records. They keep their names, but nothing else takes them. */
const PUBLIC_FIELDS = ['law', 'leaderPatience', 'patience', 'said', 'slips', 'unreplaced']

/** A declaration of a field or a method, or a pattern that reads one. */
const isField = (node: ts.Node): boolean =>
  ts.isTypeElement(node) ||
  ts.isPropertyDeclaration(node) ||
  ts.isObjectLiteralElement(node) ||
  (ts.isBindingElement(node) && ts.isObjectBindingPattern(node.parent) && node.propertyName === undefined)

const wordsOf = (name: string): string[] =>
  (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).map(word => word.toLowerCase().replace(/s$/, ''))

/** The names that a file declares with a retired word. */
function breachesIn(tree: ts.SourceFile): string[] {
  const breaches: string[] = []
  const visit = (node: ts.Node): void => {
    node.forEachChild(visit)
    const { name } = node as ts.NamedDeclaration
    if (name === undefined || !ts.isMemberName(name)) return
    if (ts.isPropertyAccessExpression(node) || ts.isExportSpecifier(node)) return
    if (isField(node) && PUBLIC_FIELDS.includes(name.text)) return
    const word = wordsOf(name.text).find(word => RETIRED.has(word))
    if (word !== undefined) breaches.push(`${name.text}: write ${RETIRED.get(word)}`)
  }
  visit(tree)
  return breaches
}

describe('retired words', () => {
  it('are in no name that the source declares', () => {
    expect(sourcesUnder('src').flatMap(({ path, tree }) => breachesIn(tree).map(one => `${path} ${one}`))).toEqual([])
  })

  it.each([
    ['function presetFlaws() {}', ['presetFlaws: write error']],
    ['class A { #team = MOST_DUELS; MOST_DUELS = 1 }', ['#team: write pool', 'MOST_DUELS: write pairwise test']],
    ['const said = record.said', ['said: write parsed or text']],
    ['const { said } = { said: 1 }', []],
    ['const indices = inhabited', []],
  ])('are found in `%s`: %j', (code, expected) => {
    expect(breachesIn(treeOf(code))).toEqual(expected)
  })
})
