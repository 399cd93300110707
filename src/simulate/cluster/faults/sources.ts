import type { Distribution } from '../../../base/distributions/index.js'
import {
  type Domain,
  type FailureMode,
  type Fault,
  type FaultEffect,
  machinesBehind,
  messagesHit,
  nodesStruck,
  type PageWait,
  type Repair,
  type RepairNeeds,
  type Scenario,
  serviceStruck,
  strikesProcess,
  thinned,
  withItsReads,
} from '../../../scenario/index.js'
import { ascending } from '../../tallies/index.js'
import type { DomainIndex, NodeIndex } from '../world/indices.js'
import { withClientSides } from './client-sides.js'
import { linkFaultOf } from './effects.js'
import { calendarOf } from './hours.js'
import type { RepairStep, Source } from './source.js'

const nothing: Distribution = { kind: 'constant', value: 0 }

type Affected = Pick<Source, 'nodes' | 'services'>

/**
 * Lists all fault sources of a scenario: the failure modes of domains, nodes and disks, then the faults that the author
 * wrote.
 */
export function compileFaultSources(
  scenario: Scenario,
  nodesOfDomain: readonly (readonly number[])[],
  servicesOfNode: readonly (readonly number[])[],
): Source[] {
  const affectedBy = (effect: FaultEffect): Affected => affected(scenario, effect, nodesOfDomain, servicesOfNode)
  const finish = (source: Omit<Source, 'nodes' | 'services' | 'link'>): Source => ({
    ...source,
    ...affectedBy(source.effect),
    link: withClientSides(
      scenario,
      source.effect,
      linkFaultOf(source.effect, { nodes: scenario.nodes.length, nodesOfDomain }),
    ),
  })
  const sources: Source[] = []
  for (const [d, domain] of scenario.domains.entries()) {
    for (const mode of domain.failures) {
      sources.push(finish({ ...modeSource(domainName(domain), mode, domainEffect(mode, d)), node: -1, domain: d }))
    }
  }
  for (const [n, node] of scenario.nodes.entries()) {
    for (const mode of node.failures) {
      sources.push(finish({ ...modeSource(node.id, mode, nodeEffect(mode, n)), node: n, domain: -1 }))
    }
    if (node.disk.stallEvery !== null)
      sources.push(finish(stallSource(node.id, n, node.disk.stallEvery, node.disk.stall)))
  }
  for (const fault of scenario.faults) sources.push(finish(authorSource(fault)))
  return sources
}

const domainName = (domain: Domain): string => `${domain.kind} ${domain.id}`

function modeSource(
  part: string,
  mode: FailureMode,
  effect: FaultEffect,
): Omit<Source, 'nodes' | 'services' | 'link' | 'node' | 'domain'> {
  return {
    id: `${part}/${mode.name}`,
    label: `${part}: ${mode.name}`,
    failure: mode.name,
    lifetime: mode.lifetime,
    times: [],
    ...withWaits(repairSteps(mode.repair, mode.page), mode),
    ...(mode.page && { pager: mode.page.pager }),
    effect,
    ...(mode.erases && { erases: true }),
    aging: mode.aging,
  }
}

/**
 * The diagnosis by operators counts to the phase `decide`, as a protocol's election does: both choose the reaction to a
 * detected failure. The distribution of a wait for a page is not drawn from, but formulas and the steady start use it.
 */
function repairSteps(repair: Repair, page?: PageWait): Source['repair'] {
  return [
    { law: page ? nothing : repair.detect, phase: 'detect', name: 'detect' },
    ...(page ? [{ law: repair.detect, phase: 'detect', name: 'page', waits: 'page' } as const] : []),
    { law: repair.diagnose, phase: 'decide', name: 'diagnose' },
    { law: repair.repair, phase: 'repair', name: 'repair' },
    { law: repair.restore, phase: 'restore', name: 'restore' },
  ]
}

/** A repair waits for its spare and then for its crew, once the failure is detected. */
function withWaits(steps: Source['repair'], { crew, spares }: RepairNeeds): Pick<Source, 'repair' | 'crew' | 'spares'> {
  if (crew === undefined && spares === undefined) return { repair: steps }
  const waitFor = (what: 'spare' | 'crew'): RepairStep => ({ law: nothing, phase: what, name: what, waits: what })
  const detection = steps.filter(({ phase }) => phase === 'detect')
  const repair: Source['repair'] = [
    ...(detection.length > 0 ? detection : [{ law: nothing, phase: 'detect', name: 'detect' } as const]),
    ...(spares === undefined ? [] : [waitFor('spare')]),
    ...(crew === undefined ? [] : [waitFor('crew')]),
    ...steps.slice(detection.length),
  ]
  return { repair, crew, spares }
}

const domainEffect = (mode: FailureMode, domain: DomainIndex): FaultEffect =>
  mode.effect === 'network' ? { kind: 'network', domain } : { kind: 'power', domain }

function nodeEffect(mode: FailureMode, node: NodeIndex): FaultEffect {
  if (mode.effect === 'pause' || strikesProcess(mode.effect)) return { kind: mode.effect, nodes: [node] }
  if (mode.effect === 'slow') return { kind: 'slow', nodes: [node], factor: mode.factor }
  return { kind: 'crash', nodes: [node] }
}

function stallSource(
  id: string,
  node: NodeIndex,
  every: Distribution,
  stall: Distribution,
): Omit<Source, 'nodes' | 'services' | 'link'> {
  return {
    id: `${id}/disk/stall`,
    label: `${id}: disk stall`,
    failure: 'disk stall',
    lifetime: every,
    times: [],
    repair: [{ law: stall, phase: 'repair', name: 'stall' }],
    effect: { kind: 'disk-stall', nodes: [node] },
    aging: 'while-up',
    node,
    domain: -1,
  }
}

function authorSource(fault: Fault): Omit<Source, 'nodes' | 'services' | 'link'> {
  const duration = fault.effect.kind === 'clock-step' ? nothing : fault.duration
  return {
    id: fault.id,
    label: fault.id,
    lifetime: fault.when.kind === 'law' ? fault.when.law : null,
    times: fault.when.kind === 'at' ? fault.when.times : [],
    ...calendarOf(fault),
    ...withWaits(
      fault.repair === undefined
        ? [{ law: duration, phase: 'repair', name: 'lasts' }]
        : repairSteps(fault.repair, fault.page),
      fault,
    ),
    ...(fault.page && { pager: fault.page.pager }),
    ...chancesOf(fault),
    effect: fault.effect,
    ...(fault.erases && { erases: true }),
    ...(fault.noticed && { noticed: fault.noticed }),
    aging: 'always',
    node: -1,
    domain: -1,
  }
}

/** The occurrences of a Poisson process that happen are a Poisson process, so the others need no events. */
function chancesOf({ when, probability, hits }: Fault): Partial<Pick<Source, 'lifetime' | 'probability' | 'hits'>> {
  const victims = hits && { hits }
  if (probability === undefined) return { ...victims }
  const isPoisson = when.kind === 'law' && when.law.kind === 'exponential' && !('hours' in when)
  return isPoisson ? { lifetime: thinned(when.law, probability), ...victims } : { probability, ...victims }
}

function affected(
  scenario: Scenario,
  effect: FaultEffect,
  nodesOfDomain: readonly (readonly number[])[],
  servicesOfNode: readonly (readonly number[])[],
): Affected {
  if (serviceStruck(effect) >= 0) return { nodes: [], services: withItsReads(scenario, serviceStruck(effect)) }
  const nodes = ascending(nodesStruck(scenario, effect, nodesOfDomain).filter(n => n >= 0))
  const sets =
    scenario.kubernetes?.sets.filter((_, set) => machinesBehind(scenario, set).some(n => nodes.includes(n))) ?? []
  const withPods = sets.length === 0 ? nodes : ascending([...nodes, ...sets.flatMap(({ slots }) => slots)])
  // Other faults reach a pod through the node that it runs on at that time.
  const isOfLinks = sets.length > 0 && messagesHit(effect, nodesOfDomain) !== null
  return { nodes: isOfLinks ? withPods : nodes, services: ascending(withPods.flatMap(n => servicesOfNode[n])) }
}
