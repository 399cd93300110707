/** Says where the policies of a comparison send their retries to different members, since that alone can decide it. */
import type { Note } from '../../results/index.js'
import { type BalancerUse, namedPolicy, retryRule } from '../../scenario/index.js'
import { some } from './notes.js'
import type { Tally } from './tally.js'
import type { VariantRun } from './variant-run.js'

/** The balancer of one service in one variant. */
interface Compared {
  readonly variant: string
  readonly service: string
  readonly balancer: BalancerUse
  readonly hasRetried: boolean
}

function listBalancers({ name, simulated }: VariantRun, tally: Tally | undefined): Compared[] {
  return simulated.services.flatMap(({ id, balancer, members }, s) => {
    if (balancer === null || members.length < 2 || tally === undefined) return []
    const clientsRetry = simulated.workloads.some(({ service, retries }) => service === s && retries > 0)
    const hasRetried = tally.study.trials.some(({ services }) => {
      const { repeated = 0, members: attempts = [] } = services[s].attempts ?? {}
      return repeated > 0 || (clientsRetry && attempts.some(({ failed }) => failed > 0))
    })
    return [{ variant: name, service: id, balancer, hasRetried }]
  })
}

function describeRule({ balancer }: Compared): string {
  const rule = retryRule(balancer)
  if (rule === 'own') return `follows the rule of ${namedPolicy(balancer).name}`
  return rule === 'elsewhere' ? 'goes to another member' : 'may go to the same member'
}

export function noteRetryRules(runs: readonly VariantRun[], tallies: ReadonlyMap<number, Tally>): Note[] {
  const all = runs.flatMap((run, v) => listBalancers(run, tallies.get(v)))
  for (const [service, compared] of Map.groupBy(all, one => one.service)) {
    const policies = new Set(compared.map(({ balancer }) => namedPolicy(balancer).name))
    const byRule = Map.groupBy(compared, describeRule)
    if (policies.size < 2 || byRule.size < 2 || !compared.some(({ hasRetried }) => hasRetried)) continue
    const rules = [...byRule].map(([rule, same]) => `${rule} in ${some(same.map(({ variant }) => variant))}`)
    const message = `a retry to ${service} ${rules.join(', and ')}; that alone can decide the comparison, and \`retry-elsewhere\` gives textbook policies one rule`
    return [{ code: 'R556', severity: 'warning', message }]
  }
  return []
}
