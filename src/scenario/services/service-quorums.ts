import { type PhaseQuorums, traitsFor } from '../../algorithms/protocols/index.js'
import { majority } from '../../algorithms/quorum/index.js'
import type { Service } from '../scenario.js'
import { isProtocol } from './service-shape.js'

type Group = Pick<Service, 'members' | 'redundancy'>

/**
 * The initial quorums for electing a leader and for commits, by place among the members; null for a service without
 * quorums.
 */
export function firstQuorums({ members, redundancy }: Group): PhaseQuorums | null {
  const traits = traitsFor(redundancy)
  if (!isProtocol(redundancy) || traits === null || traits.servesAlone) return null
  if (traits.quorums !== undefined) return traits.quorums(redundancy.config)
  const quorum = majority(members.map((_, m) => m))
  return { elect: quorum, commit: quorum }
}

/** Whether a member may ever lead: witnesses and members without a vote never do. */
export function mayLead({ redundancy }: Pick<Service, 'redundancy'>, member: number): boolean {
  return !isProtocol(redundancy) || traitsFor(redundancy)?.mayLead(redundancy.config, member) !== false
}
