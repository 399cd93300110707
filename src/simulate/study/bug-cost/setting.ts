import { sum } from '../../../base/numerics/index.js'
import { type Scenario, type Service, timeOnly } from '../../../scenario/index.js'

/** Writes a second where the scenario gives no rate. */
const assumedRate = 100

export function writeRateOf({ workloads }: Scenario, s: number): { readonly rate: number; readonly assumed: boolean } {
  const known = workloads.filter(({ service, rate }) => service === s && rate > 0 && Number.isFinite(rate))
  if (known.length === 0) return { rate: assumedRate, assumed: true }
  return { rate: sum(known.map(({ rate, orders }) => rate * (1 - (orders?.reads ?? 0)))), assumed: false }
}

/** The scenario without the events that cannot affect the members of service `s`. Indices and fault times stay. */
export function isolated(written: Scenario, s: number): Scenario {
  const scenario = timeOnly({ ...written, expectations: [] })
  const { members } = scenario.services[s]
  // A fault that strikes the leader of another service may hit a shared node.
  const matters = (other: number): boolean =>
    other === s ||
    (scenario.services[other].members.some(n => members.includes(n)) &&
      scenario.faults.some(({ effect }) => 'leaderOf' in effect && effect.leaderOf === other))
  const services = scenario.services.map(
    (service, other): Service => ({
      ...service,
      dependsOn: [],
      redundancy: matters(other) ? service.redundancy : { kind: 'k-of-n', needs: 1 },
    }),
  )
  return {
    ...scenario,
    services,
    detectors: [],
    faults: scenario.faults.filter(({ effect }) => !('leaderOf' in effect) || matters(effect.leaderOf ?? s)),
    operations: scenario.operations?.filter(({ service }) => matters(service)) ?? [],
    limits: { ...scenario.limits, eventsPerTrial: Number.MAX_SAFE_INTEGER },
  }
}
