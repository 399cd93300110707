import { say } from '../../base/diagnostics/index.js'
import { formatDuration } from '../../base/units/index.js'
import type { Root } from '../language/root.js'
import type { WrittenRetries } from '../resolve/retries.js'
import type { Scenario } from '../scenario.js'
import type { Warn } from './warn.js'

/** Warns of errors, back-offs and budgets that have no effect. */
export function warnOfRetries(root: Root, { services, workloads }: Scenario, warn: Warn): void {
  for (const [s, { name, value }] of root.services.entries()) {
    if (value.errors !== null && services[s].errors !== undefined && workloads.every(({ service }) => service !== s)) {
      warn('S345', value.errors.place, say`no request goes to ${name}, so its errors count nowhere`, [
        say`add a ${'workload'} or ${'calls'}; a fault with ${'errors'} counts as downtime`,
      ])
    }
    for (const call of value.calls?.value.flat() ?? []) warnOfIdleKeys(call, warn)
  }
  for (const { value } of root.workload) warnOfIdleKeys(value, warn)
}

function warnOfIdleKeys(written: WrittenRetries, warn: Warn): void {
  const { retries, deadline, 'back-off': backOff } = written
  for (const key of ['back-off', 'retry-budget'] as const) {
    const place = written[key]?.place
    if (retries === 0 && place !== undefined) {
      warn('S346', place, say`${key} has no effect with ${'retries: 0'}`, [
        say`raise ${'retries'}, or leave ${key} out`,
      ])
    }
  }
  if (retries === 0 || backOff === null || deadline === null) return
  if (backOff.value.delay * (1 - backOff.value.jitter) < deadline.value) return
  const message = say`the first wait outlasts the deadline of ${formatDuration(deadline.value)}, so no request is retried`
  warn('S346', backOff.place, message, [say`shorten ${'delay'}, or lengthen ${'deadline'}`])
}
