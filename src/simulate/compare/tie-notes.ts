/** Variants may tie only because the model lacks what their setting acts on. A reader would take that for a finding. */
import type { Note } from '../../results/index.js'
import { domainStruck, type Scenario } from '../../scenario/index.js'
import { differingKeys } from '../../scenario/variants/index.js'
import type { Estimates } from './conclusion.js'
import type { ComparisonDesign } from './design.js'

interface Reason {
  /** Matches the path or the value of a changed key. */
  readonly key: RegExp
  applies(scenario: Scenario): boolean
  readonly text: string
}

const hasSlowOrErringMember = ({ services, faults, nodes }: Scenario): boolean =>
  services.some(({ errors, work, members }) => errors || work || members.some(n => nodes[n].speed < 1)) ||
  faults.some(({ effect }) => effect.kind === 'slow' || effect.kind === 'errors') ||
  nodes.some(({ failures }) => failures.some(({ effect }) => effect === 'slow'))

const REASONS: readonly Reason[] = [
  {
    key: /\bhealth-check\b/,
    applies: hasSlowOrErringMember,
    text: 'a health check of the model passes a member that answers errors, and a slow one unless the check has `work`; a real check may take them out',
  },
  {
    key: /\b(?:anti-affinity|topology-spread)\b/,
    applies: () => true,
    text: 'the scheduler of the model spreads pods by itself; a real one also weighs free CPU and memory, so the rule may matter there',
  },
  {
    key: /\bliveness-probe\b/,
    applies: ({ services }) => services.some(({ pods, dependsOn, calls }) => pods && (dependsOn.length > 0 || calls)),
    text: 'a probe of the model never asks a dependency; a real one that does restarts every pod while the dependency is down',
  },
  {
    key: /\bretries\b/,
    applies: ({ faults }) => faults.some(({ effect }) => effect.kind === 'errors'),
    text: 'a request that a fault with `errors` hits fails again on each retry; for errors that a retry can escape, give the service `errors`',
  },
  {
    key: /^nodes\.[^ ]+\.(?:in|spread)\b/,
    applies: ({ domains, faults }) =>
      domains.every(({ failures }) => failures.length === 0) && faults.every(({ effect }) => domainStruck(effect) < 0),
    text: 'no zone or other domain has an `mtbf` or a fault, so none ever fails, wherever the nodes are',
  },
]

/** Figures that differ by less than this share are printed alike, although a few paired trials may name a winner. */
const ALIKE = 0.05

/** @param tied the variants that no other one beats */
export function tieNotes(
  { runs, question }: ComparisonDesign,
  { leader, tied }: { readonly leader: number; readonly tied: readonly number[] },
  estimates: Estimates,
): Note[] {
  const best = estimates[leader]?.value
  if (question !== 'ranking' || best === undefined) return []
  const isAlike = (v: number): boolean => Math.abs((estimates[v]?.value ?? Infinity) - best) <= ALIKE * best
  const alike = runs.filter((_, v) => v === leader || tied.includes(v) || isAlike(v))
  const changes = differingKeys(alike.map(({ tree }) => tree)).flatMap(keys =>
    Object.entries(keys).map(entry => entry.join(' ')),
  )
  const reason = REASONS.find(
    ({ key, applies }) => changes.some(change => key.test(change)) && alike.every(({ scenario }) => applies(scenario)),
  )
  if (reason === undefined) return []
  return [{ code: 'R546', severity: 'warning', message: `the variants may be alike only because ${reason.text}` }]
}
