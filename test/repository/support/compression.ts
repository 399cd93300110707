/** Three habits that save lines and cost the reader. The formatter cannot undo them. */
import * as ts from 'typescript/ast'
import { visit } from '../../support/sources.js'

function anyInside(root: ts.Node, matches: (node: ts.Node) => boolean): boolean {
  let found = false
  visit(root, node => (found ||= matches(node)))
  return found
}

const isPlainList = (node: ts.Node | undefined, length: number): node is ts.ArrayLiteralExpression =>
  node !== undefined &&
  ts.isArrayLiteralExpression(node) &&
  node.elements.length === length &&
  !node.elements.some(one => ts.isSpreadElement(one) || ts.isOmittedExpression(one))

/** `const [a, b] = [x, y]` */
export function isPackedDeclaration(node: ts.Node): boolean {
  if (!ts.isVariableDeclaration(node) || !ts.isArrayBindingPattern(node.name)) return false
  const { elements } = node.name
  const isPlain = elements.every(one => ts.isBindingElement(one) && !one.dotDotDotToken && !one.initializer)
  return isPlain && isPlainList(node.initializer, elements.length)
}

/** `[a, b] = [x, y]`, unless a later part may need the old value of an earlier one, as in a swap. */
export function isPackedAssignment(node: ts.Node): boolean {
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.EqualsToken) return false
  const { left, right } = node
  if (!ts.isArrayLiteralExpression(left) || !isPlainList(left, left.elements.length)) return false
  if (!isPlainList(right, left.elements.length)) return false
  const changedName = (target: ts.Node): string =>
    ts.isElementAccessExpression(target)
      ? changedName(target.expression)
      : (ts.isPropertyAccessExpression(target) ? target.name : target).getText()
  return left.elements.every((target, i) =>
    [...right.elements.slice(i + 1), ...left.elements.slice(i + 1)].every(
      later => !anyInside(later, one => ts.isCallExpression(one) || one.getText() === changedName(target)),
    ),
  )
}

/** `{ ...{ a: 1, b: 2 } }` */
export const isSpreadLiteral = (node: ts.Node): boolean =>
  ts.isSpreadAssignment(node) && ts.isObjectLiteralExpression(node.expression)

/** The body of an `if`, an `else` or a loop that has several lines and no braces. */
export function isLongBareBody(node: ts.Node): boolean {
  const { parent } = node
  if (parent === undefined || ts.isBlock(node)) return false
  const isBody = ts.isIfStatement(parent)
    ? node === parent.thenStatement || (node === parent.elseStatement && !ts.isIfStatement(node))
    : ts.isIterationStatement(parent, false) && node === parent.statement
  return isBody && node.getText().includes('\n')
}
