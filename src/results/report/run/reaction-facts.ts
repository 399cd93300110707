import type { RunResult, Tolerance } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { amountText } from '../format/data-loss.js'
import { counted } from '../format/numbers.js'

/** `the loss of any one zone, or of any 2 nodes` */
export function survivalFacts({ survives = [] }: { readonly survives?: readonly Tolerance[] }): Fact[] {
  const parts = survives.map(({ kind, count }) => `any ${count === 1 ? `one ${kind}` : counted(count, kind)}`)
  return parts.length === 0 ? [] : [{ label: 'survives', value: `the loss of ${parts.join(', or of ')}` }]
}

/** By default, Envoy and gRPC eject at most a tenth of the members. */
const FEWEST_FOR_DEFAULT = 10

/** What autoscalers and outlier detection did. */
export function reactionFacts({ services, trials }: RunResult): Fact[] {
  const often = (count: number): string => {
    const times = amountText(count / trials.done)
    return times === '1' ? 'once' : `${times} times`
  }
  return services.flatMap(({ id, scaling, ejections, traffic }) => {
    const facts: Fact[] = []
    if (scaling !== undefined) {
      const { up, down, fewest, most } = scaling
      const steps = `scales up ${often(up)} and down ${often(down)} a trial, between ${fewest} and ${counted(most, 'pod')}`
      facts.push({
        label: 'autoscaler',
        value: `${id} ${fewest === most ? `stays at ${counted(most, 'pod')}` : steps}`,
      })
    }
    if (ejections !== undefined) {
      const limit = (traffic?.members.length ?? 0) < FEWEST_FOR_DEFAULT ? '; does `max-ejected` allow one?' : ''
      const value = ejections === 0 ? `ejected no member${limit}` : `ejects a member ${often(ejections)} a trial`
      facts.push({ label: 'outliers', value: `${id} ${value}` })
    }
    return facts
  })
}
