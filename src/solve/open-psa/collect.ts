import { listing, say, suggest, words } from '../../base/diagnostics/index.js'
import { checkAttributes, choice, needed } from './attributes.js'
import {
  type Definition,
  type DefinitionScope,
  type EventKind,
  ModelNames,
  pathOf,
  type Visibility,
} from './definitions.js'
import type { Findings } from './findings.js'
import type { XmlElement } from './xml.js'

/** A definition with its element. */
export interface Defined extends Definition {
  readonly element: XmlElement
  /** The unit of a parameter, if the file names it. */
  readonly unit?: string
}

/** A common-cause group whose content has not been read yet. */
export interface GroupElement {
  readonly name: string
  readonly scope: DefinitionScope
  readonly element: XmlElement
}

/** All definitions of a model, in the order of its files. */
export interface Collected {
  readonly events: ModelNames<Defined>
  readonly parameters: ModelNames<Defined>
  readonly gates: Defined[]
  readonly basicEvents: Defined[]
  readonly houseEvents: Defined[]
  readonly parameterList: Defined[]
  readonly groups: GroupElement[]
  readonly faultTrees: { readonly name: string; readonly path: string }[]
}

const CONTAINED = [
  'define-gate',
  'define-basic-event',
  'define-house-event',
  'define-parameter',
  'define-component',
  'define-CCF-group',
]
const TOP_LEVEL = ['define-fault-tree', 'define-CCF-group', 'model-data']
const UNITS = ['bool', 'int', 'float', 'hours', 'hours-1', 'years', 'years-1', 'fit', 'demands']
const DATA = ['define-basic-event', 'define-house-event', 'define-parameter']
const BESIDE = ['label', 'attributes']

/** Elements for event-tree tools. They do not affect fault trees. */
const EVENT_TREES = [
  'define-event-tree',
  'define-initiating-event',
  'define-initiating-event-group',
  'define-rule',
  'define-consequence',
  'define-consequence-group',
]

/** Elements that would change the meaning of the fault trees. */
const REFUSED: Readonly<Record<string, string>> = {
  'define-substitution': 'substitutions change cut sets; write the condition into the gates',
  'define-mission': 'phases set house events; set them in the file and solve each phase separately',
  'define-alignment': 'phases set house events; set them in the file and solve each phase separately',
  'define-extern-library': 'nines runs no foreign code',
  'define-extern-function': 'nines runs no foreign code',
  include: 'nines includes no files; pass the other file as an argument too',
}

/** Collects the definitions of a parsed file. */
export function collect(root: XmlElement, into: Collected, findings: Findings): void {
  if (root.name !== 'opsa-mef') {
    findings.addError('F604', root.place, say`the root element is ${root.name}`, {
      help: [words('the root of an Open-PSA model must be an `opsa-mef` element')],
    })
    return
  }
  checkAttributes(root, ['name'], findings)
  const scope: DefinitionScope = { path: '', role: 'public' }
  for (const child of root.children) {
    if (child.name === 'define-fault-tree') collectFaultTree(child, scope, into, findings)
    else if (child.name === 'define-CCF-group') collectGroup(child, scope, into, findings)
    else if (child.name === 'model-data') collectModelData(child, scope, into, findings)
    else collectOther(child, TOP_LEVEL, root, findings)
  }
}

function collectFaultTree(element: XmlElement, scope: DefinitionScope, into: Collected, findings: Findings): void {
  checkAttributes(element, ['name'], findings)
  const name = needed(element, 'name', findings)
  if (name === null) return
  if (into.faultTrees.some(tree => tree.name === name.value)) {
    findings.addError('F611', name.place, say`the fault tree ${name.value} is defined twice`)
  } else {
    into.faultTrees.push({ name: name.value, path: name.value })
  }
  collectContents(element, { path: pathOf(scope, name.value), role: 'public' }, into, findings)
}

function collectComponent(element: XmlElement, scope: DefinitionScope, into: Collected, findings: Findings): void {
  checkAttributes(element, ['name', 'role'], findings)
  const name = needed(element, 'name', findings)
  if (name !== null) {
    collectContents(
      element,
      { path: pathOf(scope, name.value), role: roleOf(element, scope, findings) },
      into,
      findings,
    )
  }
}

function collectContents(element: XmlElement, scope: DefinitionScope, into: Collected, findings: Findings): void {
  for (const child of element.children) {
    if (child.name === 'define-component') collectComponent(child, scope, into, findings)
    else if (child.name === 'define-CCF-group') collectGroup(child, scope, into, findings)
    else if (CONTAINED.includes(child.name)) define(child, scope, into, findings)
    else collectOther(child, CONTAINED, element, findings)
  }
}

function collectModelData(element: XmlElement, scope: DefinitionScope, into: Collected, findings: Findings): void {
  for (const child of element.children) {
    if (DATA.includes(child.name)) define(child, scope, into, findings)
    else collectOther(child, DATA, element, findings)
  }
}

function collectGroup(element: XmlElement, scope: DefinitionScope, into: Collected, findings: Findings): void {
  const name = needed(element, 'name', findings)
  if (name === null) return
  if (into.groups.some(other => other.name === name.value && other.scope.path === scope.path)) {
    findings.addError('F611', name.place, say`the group ${name.value} is defined twice`)
  } else {
    into.groups.push({ name: name.value, scope, element })
  }
}

function define(element: XmlElement, scope: DefinitionScope, into: Collected, findings: Findings): void {
  const kind = element.name.slice('define-'.length) as Definition['kind']
  checkAttributes(element, kind === 'parameter' ? ['name', 'role', 'unit'] : ['name', 'role'], findings)
  const name = needed(element, 'name', findings)
  if (name === null) return
  const role = roleOf(element, scope, findings)
  const unit = unitOf(element, findings)
  const definition: Defined = {
    kind,
    name: name.value,
    role,
    scope,
    id: role === 'public' ? name.value : pathOf(scope, name.value),
    label: labelOf(element),
    place: name.place,
    element,
    ...(unit !== null && { unit }),
  }
  if (kind === 'parameter') {
    if (into.parameters.add(definition, findings)) into.parameterList.push(definition)
  } else if (into.events.add(definition, findings)) {
    listOf(into, kind).push(definition)
  }
}

export function listOf(into: Collected, kind: EventKind): Defined[] {
  return kind === 'gate' ? into.gates : kind === 'basic-event' ? into.basicEvents : into.houseEvents
}

function roleOf(element: XmlElement, scope: DefinitionScope, findings: Findings): Visibility {
  if (!element.attributes.some(a => a.name === 'role')) return scope.role
  return choice(element, 'role', ['private', 'public'], findings) ?? scope.role
}

/** The unit in the element, if the standard knows it; otherwise null. */
export function unitOf(element: XmlElement, findings: Findings): string | null {
  return element.attributes.some(a => a.name === 'unit') ? choice(element, 'unit', UNITS, findings) : null
}

function labelOf(element: XmlElement): string {
  return (
    element.children
      .find(child => child.name === 'label')
      ?.text.trim()
      .replace(/\s+/g, ' ') ?? ''
  )
}

/** The children that belong to the model, without labels and attributes. */
export function partsOf(element: XmlElement): readonly XmlElement[] {
  return element.children.filter(child => !BESIDE.includes(child.name))
}

function collectOther(element: XmlElement, known: readonly string[], parent: XmlElement, findings: Findings): void {
  if (BESIDE.includes(element.name)) return
  if (EVENT_TREES.includes(element.name)) {
    findings.addWarning('F631', element.place, say`${element.name} is ignored: only fault trees are solved`)
    return
  }
  if (Object.hasOwn(REFUSED, element.name)) {
    findings.addError('F608', element.place, say`${element.name} is not supported`, {
      help: [words(REFUSED[element.name])],
    })
    return
  }
  reportUnknownElement(element, known, parent, findings)
}

/** Reports an element inside one that has only attributes, because it would be ignored. */
export function checkEmpty(element: XmlElement, findings: Findings): void {
  const [child] = partsOf(element)
  if (child !== undefined) findings.addError('F604', child.place, say`${element.name} must not contain other elements`)
}

/** Reports an element that is not allowed in its parent. */
export function reportUnknownElement(
  element: XmlElement,
  known: readonly string[],
  parent: XmlElement,
  findings: Findings,
): void {
  const close = suggest(element.name, known)
  findings.addError('F604', element.place, say`unknown element ${element.name} in ${parent.name}`, {
    help: [close === null ? say`allowed here: ${listing(known.slice(0, 12), 'or')}` : say`did you mean ${close}?`],
  })
}

export function nothingCollected(): Collected {
  return {
    events: new ModelNames(),
    parameters: new ModelNames(),
    gates: [],
    basicEvents: [],
    houseEvents: [],
    parameterList: [],
    groups: [],
    faultTrees: [],
  }
}
