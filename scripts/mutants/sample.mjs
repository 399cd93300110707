// Finds the places of the source that can be mutated, and draws a uniform sample of them.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import * as ts from 'typescript/ast'
import { treeOf } from '../syntax-tree.mjs'

/** What an operator can become. An order gets the other boundary or is negated. */
const OPERATORS = {
  '<': ['<=', '>='],
  '<=': ['<', '>'],
  '>': ['>=', '<='],
  '>=': ['>', '<'],
  '===': ['!=='],
  '!==': ['==='],
  '+': ['-'],
  '-': ['+'],
  '*': ['/'],
  '/': ['*'],
  '%': ['*'],
  '&&': ['||'],
  '||': ['&&'],
}

const isText = node => ts.isStringLiteralLikeNode(node) || ts.isTemplateExpression(node)
const joinsText = node => node.operatorToken.getText() === '+' && (isText(node.left) || isText(node.right))
const isCondition = node =>
  (ts.isIfStatement(node.parent) && node.parent.expression === node) ||
  (ts.isConditionalExpression(node.parent) && node.parent.condition === node)
const isReturned = node => ts.isReturnStatement(node.parent) || node.parent.body === node
const callsSuper = node => ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.SuperKeyword

/** The kinds of mutation that apply to a node, each with what the node or its operator can become. */
function* mutationsOf(node) {
  if (ts.isBinaryExpression(node) && node.operatorToken.getText() in OPERATORS && !joinsText(node))
    yield ['operator', OPERATORS[node.operatorToken.getText()]]
  if (isCondition(node)) yield ['condition', ['true', 'false']]
  if (ts.isExpressionStatement(node.parent) && !callsSuper(node)) yield ['statement', ['void 0']]
  if (node.kind === ts.SyntaxKind.TrueKeyword && isReturned(node)) yield ['condition', ['false']]
  if (node.kind === ts.SyntaxKind.FalseKeyword && isReturned(node)) yield ['condition', ['true']]
}

/** One mutant for each place of a file. `rank` is a random key that depends on the seed and the place. */
export function mutantsOf(file, text, seed) {
  const source = treeOf(text)
  const mutants = []
  const visit = node => {
    for (const [kind, choices] of mutationsOf(node)) {
      const hash = createHash('sha256').update(`${seed} ${file} ${mutants.length}`).digest()
      const choice = choices[hash[31] % choices.length]
      const line = source.getLineAndCharacterOfPosition(node.getStart()).line + 1
      const becomes = kind === 'operator' ? `${node.left.getText()} ${choice} ${node.right.getText()}` : choice
      const place = { file, line, start: node.getStart(), end: node.end }
      mutants.push({ ...place, kind, choice, was: node.getText(), becomes, rank: hash.readUIntBE(0, 6) })
    }
    node.forEachChild(visit)
  }
  source.forEachChild(visit)
  return mutants
}

export function drawSample(files, count, seed) {
  const all = files.flatMap(file => mutantsOf(file, readFileSync(file, 'utf8'), seed))
  const drawn = all.sort((a, b) => a.rank - b.rank).slice(0, count)
  return { places: all.length, sample: drawn.map((mutant, id) => ({ ...mutant, id })) }
}
