import type { RenewalCycle } from '../../../base/distributions/renewal/index.js'
import type { ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'

/** A source of faults with a rate, or with times that trials do not reach. */
export interface FaultProcess {
  readonly source: Plan['sources'][number]
  readonly cycle: RenewalCycle
  readonly trials: ShareAndRate
  readonly longRun: ShareAndRate
  /** Occurrences that end in a trial. */
  readonly ended: number
  /** Equal for sources of one kind, such as the crashes of equal nodes. */
  readonly kind: string
  /** Its name, if it stands for only some faults of its source. */
  readonly label?: string
}

/** The name of so many equal faults. */
export function labelOfEqual({ scenario }: Plan, { source, label }: FaultProcess, count: number): string {
  if (count === 1) return label ?? source.label
  const owner = source.node >= 0 ? scenario.nodes[source.node].group : scenario.domains[source.domain]?.kind
  return `${owner}: ${source.failure}`
}
