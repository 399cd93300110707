import { type Distribution, mean } from '../../../base/distributions/index.js'
import { formatDuration, formatRounded, inPercent } from '../../../base/units/index.js'
import type { SystemFailure, SystemFault } from '../../../results/index.js'
import type {
  ClusterNode,
  Domain,
  FailureMode,
  Fault,
  FaultEffect,
  PageWait,
  Scenario,
} from '../../../scenario/index.js'

function stepsOf(
  { detect, diagnose, repair, restore }: FailureMode['repair'],
  page?: PageWait,
  boot?: Distribution,
): SystemFailure['repair'] {
  const steps = Object.entries({ detect, diagnose, repair, restore, ...(boot && { boot }) })
  return steps
    .filter(([, distribution]) => mean(distribution) > 0)
    .map(([step, distribution]) => ({
      step,
      law: distribution,
      ...(page && step === 'detect' && { text: pageText(page, distribution) }),
    }))
}

const pageText = ({ most }: PageWait, delay: Distribution): string =>
  most === null ? 'a page, which may never come' : `a page, after about ${formatRounded(mean(delay))}`

function failureOf(
  { name, effect, erases, factor, lifetime, repair, warning, page, crew, spares }: FailureMode,
  boot?: Distribution,
): SystemFailure {
  return {
    name,
    effect: erases ? 'erase' : effect,
    lifetime,
    amount: effect === 'slow' ? `${factor} times` : '',
    repair: stepsOf(repair, page, boot),
    ...(warning && { warning }),
    ...(crew !== undefined && { crew }),
    ...(spares !== undefined && { spares }),
  }
}

export const domainFailures = ({ failures }: Domain): SystemFailure[] =>
  failures.map(mode => failureOf({ ...mode, effect: mode.effect === 'network' ? 'network' : 'power' }))

export function nodeFailures({ failures, boot, disk }: ClusterNode): SystemFailure[] {
  const own = failures.map(mode => failureOf(mode, mode.effect === 'crash' ? boot : undefined))
  if (disk.stallEvery === null) return own
  const repair = [{ step: 'stall', law: disk.stall }]
  return [...own, { name: 'disk/stall', effect: 'disk-stall', amount: '', lifetime: disk.stallEvery, repair }]
}

export function faultOf(
  { nodes, domains, services, kubernetes }: Scenario,
  { id, when, duration, repair, effect, erases, noticed, probability, hits, planned, page, crew }: Fault,
): SystemFault {
  const recurs = when.kind === 'at' ? when.recurs : undefined
  const hours = when.kind === 'at' ? recurs?.hours : when.hours
  const idsOf = (some: readonly number[]): string[] => some.map(n => (n < 0 ? 'clients' : nodes[n].id))
  const pods = effect.kind === 'bad-release' ? kubernetes!.sets[effect.set].replicas : undefined
  const sides = 'groups' in effect ? effect.groups : 'from' in effect ? [effect.from, effect.to] : []
  return {
    id,
    effect: erases ? 'erase' : effect.kind,
    amount: amountOf(effect),
    nodes: 'nodes' in effect ? idsOf(effect.nodes.slice(0, pods)) : [],
    domains: 'domain' in effect ? [domains[effect.domain].id] : [],
    leaderOf: 'leaderOf' in effect && effect.leaderOf !== undefined ? services[effect.leaderOf].id : null,
    ...(effect.kind === 'errors' && { service: services[effect.service].id }),
    ...(repair !== undefined && { repair: stepsOf(repair, page) }),
    ...(probability !== undefined && { probability }),
    ...(hits !== undefined && { hits }),
    sides: sides.map(idsOf),
    isOneWay: 'from' in effect && !('both' in effect && effect.both),
    when: when.kind === 'at' ? when.times : when.law,
    ...(recurs && { recurs: { first: recurs.first, every: recurs.every } }),
    ...(hours && { hours: hours.text }),
    ...(noticed && { noticed }),
    ...(planned && { planned }),
    ...(crew !== undefined && { crew }),
    duration: effect.kind === 'clock-step' ? null : duration,
  }
}

function amountOf(effect: FaultEffect): string {
  if (effect.kind === 'slow') return `${effect.factor} times`
  if (effect.kind === 'errors') return `${inPercent(effect.share)}%`
  if (effect.kind === 'loss') return `of ${inPercent(effect.loss)}%`
  if (effect.kind === 'delay') return `of ${formatDuration(Math.round(mean(effect.by)))}`
  return effect.kind === 'clock-step' ? `of ${effect.by < 0 ? '−' : ''}${formatDuration(Math.abs(effect.by))}` : ''
}
