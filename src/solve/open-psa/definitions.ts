import { say, suggest, words } from '../../base/diagnostics/index.js'
import type { Findings, XmlPlace } from './findings.js'

export type EventKind = 'gate' | 'basic-event' | 'house-event'
export type Visibility = 'public' | 'private'

/** A container of definitions: the model, a fault tree or a component in it. */
export interface DefinitionScope {
  /** Names of the containers from the outside in, joined by dots; empty for the model. */
  readonly path: string
  readonly role: Visibility
}

/** The definition of a name, with its place. */
export interface Definition {
  readonly kind: EventKind | 'parameter'
  readonly name: string
  readonly role: Visibility
  readonly scope: DefinitionScope
  /** The name alone if it is public, the whole path if it is private. */
  readonly id: string
  readonly label: string
  readonly place: XmlPlace
}

/**
 * The names of a model. Events of all kinds share one namespace, and parameters have another. A public name is visible
 * everywhere, a private one in its container and those inside it. A path (`Tree.Component.name`) refers to either.
 */
export class ModelNames<D extends Definition> {
  private readonly byPath = new Map<string, D>()
  private readonly byName = new Map<string, D>()

  /** Adds a definition. If its name is taken, reports this instead. */
  add(definition: D, findings: Findings): boolean {
    const path = pathOf(definition.scope, definition.name)
    const taken = this.byPath.get(path) ?? (definition.role === 'public' ? this.byName.get(definition.name) : undefined)
    if (taken !== undefined) {
      findings.addError(
        'F611',
        definition.place,
        say`${words(called(definition.kind))} ${definition.name} is defined twice`,
        {
          also: [{ place: taken.place, text: `first defined here, as ${called(taken.kind)}` }],
        },
      )
      return false
    }
    this.byPath.set(path, definition)
    if (definition.role === 'public') this.byName.set(definition.name, definition)
    return true
  }

  /** Finds the definition of a reference: in the innermost container that has the name, then among the public names. */
  find(reference: string, scope: DefinitionScope): D | undefined {
    for (let path = scope.path; path !== ''; path = path.slice(0, Math.max(0, path.lastIndexOf('.')))) {
      const found = this.byPath.get(`${path}.${reference}`)
      if (found !== undefined) return found
    }
    return this.byName.get(reference) ?? this.byPath.get(reference)
  }

  /** The most similar name. */
  closest(reference: string): string | null {
    return suggest(reference, [...this.byName.keys()])
  }
}

export function pathOf(scope: DefinitionScope, name: string): string {
  return scope.path === '' ? name : `${scope.path}.${name}`
}

const NAMES = {
  gate: 'the gate',
  'basic-event': 'the basic event',
  'house-event': 'the house event',
  parameter: 'the parameter',
}

export function called(kind: Definition['kind']): string {
  return NAMES[kind]
}
