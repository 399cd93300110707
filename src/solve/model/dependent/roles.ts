import { needsPeers, type Scenario } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { rolesIn } from '../shocks/victim-classes.js'
import type { Part } from './group-data.js'

/**
 * Returns a function that gives equal texts to parts that may be exchanged in a question, if their times are equal.
 * These are nodes with the same roles in services and the same shared causes, and parts that the question lacks.
 *
 * @param asked the components of the question
 */
export function rolesOfParts({ nodes, services }: Scenario, asked: readonly Component[]): (part: Part) => string {
  const ids = new Set(asked.map(({ id }) => id))
  const own: string[][] = nodes.map(() => [])
  const roles = nodes.map(() => '')
  for (const { id, effect, part } of asked) {
    const struck = effect.kind === 'stop' ? effect.nodes : [...nodes.keys()].filter(n => effect.separates(-1, n))
    if (part.kind === 'node') own[part.index].push(id)
    else for (const n of struck) roles[n] += `${id}\n`
  }
  const hasCuts = asked.some(({ effect }) => effect.kind === 'cut')
  for (const [s, service] of services.entries()) {
    const inService = hasCuts && needsPeers({ services }, s) ? service.members : rolesIn(service)
    for (const [m, n] of service.members.entries()) roles[n] += `${s}:${inService[m]} `
  }
  return ({ of, modes }) => {
    if (!modes.some(({ id }) => ids.has(id))) return ''
    // Another part of the same node may be down too, so that it matters which node it is.
    const isWholeNode = of.kind === 'node' && own[of.index].every(id => modes.some(mode => mode.id === id))
    return isWholeNode ? `node ${roles[of.index]}` : `part ${modes[0].id}`
  }
}
