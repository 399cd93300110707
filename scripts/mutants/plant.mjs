// Rewrites a source file so that each of its mutants is behind a switch.
import { treeOf } from '../syntax-tree.mjs'

/**
 * `__on` logs that a mutant was reached, and tells whether it is switched on. It uses files and no import, so that it
 * works alike in bundles, threads and child processes. In a browser, all mutants are off.
 */
const switches = ({ plan, log }) => `
var __left
function __same(value) { return value }
function __fs() { return process.getBuiltinModule('node:fs') }
function __on(id) {
  if (globalThis.mutants === undefined) {
    if (typeof process === 'undefined') return false
    globalThis.mutants = { on: JSON.parse(__fs().readFileSync(${JSON.stringify(plan)}, 'utf8')).on, reached: [] }
  }
  const { on, reached } = globalThis.mutants
  // A test can limit the size of files, and must not fail because of the log.
  if (!reached[id]) try { __fs().appendFileSync(${JSON.stringify(log)}, '{"reached":' + id + '}\\n') } catch {}
  reached[id] = true
  return on.includes(id)
}
`

/**
 * The expression that replaces a node, and the function that it calls, if any.
 * A comparison or a condition counts as reached only where the mutant would give another value.
 */
function switched({ id, kind, choice }, node, text, print) {
  const [on, name] = [`__on(${id})`, `__mutant${id}`]
  if (kind === 'statement') return [`${on} || (${text})`]
  if (kind === 'condition')
    return [`${name}((${text}))`, `function ${name}(a) { return Boolean(a) !== ${choice} && ${on} ? ${choice} : a }`]
  const [left, operator, right] = [node.left, node.operatorToken, node.right].map(print)
  if (operator === '&&' || operator === '||')
    return [`__same((__left = ${left}, Boolean(__left) === (${on} === ${choice === '&&'})) ? ${right} : __left)`]
  const [original, mutated] = [`(a ${operator} b)`, `(a ${choice} b)`]
  const differs = /[<>=]/.test(operator) ? `${original} !== ${mutated}` : 'true'
  return [
    `${name}(${left}, ${right})`,
    `function ${name}(a, b) { return ${differs} && ${on} ? ${mutated} : ${original} }`,
  ]
}

/** `paths` names the file that lists the mutants that are on (`plan`), and the file for those reached (`log`). */
export function withSwitches(text, mutants, paths) {
  const functions = new Set([switches(paths)])
  const print = (node, start = node.getStart()) => {
    const inside = mutants.filter(mutant => start <= mutant.start && mutant.end <= node.end)
    if (inside.length === 0) return text.slice(start, node.end)
    let [printed, at] = ['', start]
    node.forEachChild(child => {
      printed += text.slice(at, child.getStart()) + print(child)
      at = child.end
    })
    printed += text.slice(at, node.end)
    // A statement without a semicolon has the range of its expression, so only the innermost node of a range is mutated.
    if (node.forEachChild(child => child.getStart() === start && child.end === node.end)) return printed
    const own = inside.filter(mutant => mutant.start === start && mutant.end === node.end)
    // An operator comes first, because its switch is built from the operands. The others wrap what is there.
    for (const mutant of own.sort((a, b) => (b.kind === 'operator') - (a.kind === 'operator'))) {
      const [expression, declaration = ''] = switched(mutant, node, printed, operand => print(operand))
      functions.add(declaration)
      printed = expression
    }
    return printed
  }
  return [print(treeOf(text), 0), ...functions].join('\n')
}
