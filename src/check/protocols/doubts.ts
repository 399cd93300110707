/** Why a search can end without a counterexample, and still not pass. */
import type { CheckedProperty, CheckResult } from '../../results/index.js'
import type { Answer } from './answer.js'
import type { CheckError } from './check-error.js'
import type { Case } from './counterexample/counterexample.js'
import { WRITE_UNSHOWN } from './properties/exercise.js'
import type { Subject } from './subject.js'

type SearchDoubt =
  | { readonly kind: 'unreached-conditions' | 'withheld-faults'; readonly names: readonly string[] }
  | { readonly kind: 'missed-risk' | 'unexercised'; readonly text: string }
  | { readonly kind: 'missed-mutant' | 'silent-servers' | 'no-fault' | 'stuck-group' }

type Coverage = Required<Pick<CheckResult, 'properties' | 'sometimes' | 'risks' | 'untried'>>

/** @param gap what the runs have not exercised, where a bound on their depth may be the reason */
export function findDoubts(of: Case, answer: Answer, coverage: Coverage, gap: CheckError | null): SearchDoubt[] {
  const { subject, explored, events } = answer
  const doubts: SearchDoubt[] = []

  const unreached = coverage.sometimes.filter(({ reached }) => !reached).map(({ name }) => name)
  if (unreached.length > 0) doubts.push({ kind: 'unreached-conditions', names: unreached })

  const withheld = coverage.untried.filter(({ why }) => why === 'withheld').map(({ kind }) => kind)
  if (withheld.length > 0) doubts.push({ kind: 'withheld-faults', names: withheld })

  if (of.mutant !== undefined) doubts.push({ kind: 'missed-mutant' })

  if (subject.unreached.length > 0 && !showsLiveness(subject, coverage.properties))
    doubts.push({ kind: 'silent-servers' })

  // The settings allow these, so a search with all faults that does not find them has been too short.
  const hasAllFaults = of.faults === undefined && of.scenario.schedule?.breaks !== ''
  for (const { property, text } of coverage.risks)
    if (hasAllFaults && subject.properties.has(property)) doubts.push({ kind: 'missed-risk', text })

  if (gap !== null) doubts.push({ kind: 'unexercised', text: gap.message })

  const counts = Object.values(explored.faults)
  if (of.faults !== undefined && counts.length > 0 && counts.every(count => count === 0))
    doubts.push({ kind: 'no-fault' })

  if ((events & WRITE_UNSHOWN) !== 0) doubts.push({ kind: 'stuck-group' })
  return doubts
}

/** A loop that retries for ever breaks no invariant. Only a property of liveness shows that the code gets past it. */
export function showsLiveness({ eventually }: Subject, properties: readonly CheckedProperty[]): boolean {
  const ofLiveness = ['progress', ...eventually.map(([name]) => name)]
  return properties.some(({ name, outcome }) => outcome === 'holds' && ofLiveness.includes(name))
}

const quoted = (name: string): string => `\`${name}\``

export function explainDoubt(doubt: SearchDoubt, { subject, explored }: Answer): string {
  const isExhaustive = explored.scope !== undefined
  switch (doubt.kind) {
    case 'unreached-conditions': {
      const remedy = isExhaustive ? 'widen --scope' : 'raise --runs or select more faults'
      return `no run made ${doubt.names.map(quoted).join(' or ')} true; look for a misspelt field, or ${remedy}`
    }
    case 'withheld-faults':
      return `for a verdict on the other faults, leave ${doubt.names.join(', ')} out of --faults`
    case 'missed-mutant': {
      const remedy = isExhaustive ? 'widen --scope' : 'raise --runs, or select more faults and properties'
      return `the mutant has a bug, but no run showed it; ${remedy}`
    }
    case 'silent-servers':
      return `${explainSilence(subject)}, or state in \`eventually\` what works without it`
    case 'missed-risk':
      return `${doubt.text} with these settings, but no run showed it; raise --runs`
    case 'unexercised':
      return doubt.text
    case 'no-fault':
      return 'none of the selected faults occurred in any run; select others too, or raise --runs'
    case 'stuck-group':
      return 'the group stayed stuck after the faults, so an acknowledged write may be lost; check `progress` to see why'
  }
}

export function explainSilence({ unreached }: Answer['subject']): string {
  const named = unreached.slice(0, 3).map(quoted).join(', ') + (unreached.length > 3 ? ' and others' : '')
  return `${named} never answered, even without faults; only members exist, so let one stand in for a server`
}
