/** When operators move the primary of a standby. */
import { type Distribution, mean } from '../../base/distributions/index.js'
import type { Scenario, Service } from '../scenario.js'

/** Whether a rolling restart moves the primary before it restarts it. The file says so by stating a `hand-over`. */
export const switchesOver = ({ redundancy }: Service): boolean =>
  redundancy.kind === 'standby' && redundancy.config.handOver !== undefined

/** Whether a `transfer` or a rolling restart hands the role of this standby over, so that any member may have it. */
export function hasSwitchovers({ services, operations = [], restarts = [] }: Scenario, s: number): boolean {
  if (services[s].redundancy.kind !== 'standby') return false
  return (
    operations.some(({ service, order }) => service === s && order.kind === 'transfer') ||
    (switchesOver(services[s]) && restarts.some(({ service }) => service === s))
  )
}

/** The mean time after each promotion of a standby until its clients use the new primary. */
export const meanLearning = (standby: { readonly clientsLearn?: Distribution | undefined } | null): number =>
  standby?.clientsLearn === undefined ? 0 : mean(standby.clientsLearn)
