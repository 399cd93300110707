import type { OperationResult, RunResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { amountText } from '../format/data-loss.js'
import { counted, duration, grouped } from '../format/numbers.js'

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

/** More would fill the first screen. */
const MOST_OPERATIONS = 4

/** How long rollouts and drains took. Those that did not end come first, and then those that left the fewest pods. */
export function operationFacts({ operations = [] }: RunResult): Fact[] {
  const rankOf = ({ begun, ended, fewestReady }: OperationResult): number =>
    (fewestReady ? fewestReady.ready / fewestReady.replicas : 1) - Number(ended < begun)
  const shown = operations.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, MOST_OPERATIONS)
  const facts = shown.map(operation => ({
    label: operation.kind === 'rollout' ? 'rollout' : 'drain',
    value: `${operation.id} ${lengthText(operation)}${readyText(operation)}`,
  }))
  const rest = operations.length - shown.length
  return rest === 0 ? facts : [...facts, { label: '', value: `and ${rest} more in --format json` }]
}

function lengthText({ begun, ended, length }: OperationResult): string {
  if (length === undefined) return 'did not end'
  const [mean, longest] = [length.mean, length.longest].map(time => duration(time))
  const open = ended === begun ? '' : `, and did not end ${grouped(begun - ended)} of ${counted(begun, 'time')}`
  return `took ${mean}${mean === longest ? '' : `, at most ${longest}`}${open}`
}

function readyText({ fewestReady, isUnprobed }: OperationResult): string {
  if (fewestReady === undefined) return ''
  const { of, ready, replicas } = fewestReady
  if (ready > 0 && isUnprobed) return `; ${of} has no readiness probe, so its pods get requests before they listen`
  return ready === 0
    ? `; at times no pod of ${of} was ready`
    : `; ${of} never had fewer than ${counted(ready, 'ready pod')}${ready < replicas ? ` of ${replicas}` : ''}`
}
