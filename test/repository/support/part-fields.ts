import * as ts from 'typescript/ast'
import { type SourceFile, visit } from '../../support/sources.js'

/** The interfaces to which parts of the simulated world add fields, and the names under which `World` has them. */
const SHARED: { readonly [name: string]: string } = { Plan: 'plan', WorldState: 'state', Tools: 'tools' }

/** The fields that a file adds to the plan, the state and the tools of the world, such as `state.nodes`. */
export function fieldsDeclaredIn({ tree }: SourceFile): string[] {
  const interfaces: ts.InterfaceDeclaration[] = []
  visit(tree, node => {
    if (ts.isInterfaceDeclaration(node)) interfaces.push(node)
  })
  const named = (name: string) => interfaces.filter(node => node.name.text === name)
  return interfaces
    .filter(node => node.name.text in SHARED && ts.isModuleBlock(node.parent))
    .flatMap(node => {
      const bases = (node.heritageClauses ?? []).flatMap(({ types }) => types.map(type => type.typeName.getText(tree)))
      const members = [node, ...bases.flatMap(named)].flatMap(of => [...of.members])
      return members.map(member => `${SHARED[node.name.text]}.${member.name?.getText(tree)}`)
    })
}

/** The fields of the plan, the state and the tools that a file uses, by access or by destructuring. */
export function fieldsReadIn({ tree }: SourceFile): string[] {
  const found = new Set<string>()
  const isShared = (name: string | undefined): name is string => Object.values(SHARED).includes(name as string)
  const lastName = (node: ts.Node | undefined): string | undefined =>
    node === undefined ? undefined : ts.isPropertyAccessExpression(node) ? node.name.text : node.getText(tree)
  const addAll = (of: string | undefined, pattern: ts.BindingName): void => {
    if (!isShared(of) || !ts.isObjectBindingPattern(pattern)) return
    for (const { propertyName, name } of pattern.elements) found.add(`${of}.${(propertyName ?? name).getText(tree)}`)
  }
  visit(tree, node => {
    if (ts.isPropertyAccessExpression(node)) {
      const of = lastName(node.expression)
      if (isShared(of)) found.add(`${of}.${node.name.text}`)
    }
    if (ts.isParameterDeclaration(node)) addAll(SHARED[node.type?.getText(tree) ?? ''], node.name)
    if (ts.isVariableDeclaration(node)) addAll(lastName(node.initializer), node.name)
    if (ts.isBindingElement(node)) addAll(node.propertyName?.getText(tree), node.name)
  })
  return [...found]
}
