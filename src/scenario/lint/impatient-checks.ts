import { healthCheckNamed } from '../../algorithms/balancers/index.js'
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { quantile } from '../../base/distributions/index.js'
import { formatDuration } from '../../base/units/index.js'
import type { Scenario, Service } from '../scenario.js'

/** One check in a hundred takes at least this long. */
const slow = 0.99

/** A warning for health checks whose time-out is shorter than an answer takes; null if there is none. */
export function impatientChecks(
  { network }: Scenario,
  { id, balancer }: Service,
): { message: Phrase; help: Phrase } | null {
  const use = balancer?.check
  const described = use === undefined ? null : healthCheckNamed(use.name)
  if (use === undefined || described === null) return null
  const { answer } = described.check.patience(use.config)
  const work = use.work === undefined ? 0 : quantile(use.work, slow)
  const needed = 2 * quantile(network.classes[network.clients].latency, slow) + work
  if (answer >= needed) return null
  const message = say`health checks of ${id} time out after ${formatDuration(answer)}, but an answer takes ${formatDuration(Math.round(needed))}`
  return { message, help: words('healthy members will be marked as down') }
}
