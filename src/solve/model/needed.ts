import type { Scenario } from '../../scenario/index.js'

type Services = Pick<Scenario, 'services' | 'workloads'>

/** A service and its hard dependencies, with the service first. */
export function neededBy({ services }: Pick<Scenario, 'services'>, s: number): number[] {
  return closure(s, n => hard(services[n]))
}

/** The same, with all services that its requests need. */
export function askedBy({ services, workloads }: Services, s: number): number[] {
  return closure(s, n => {
    const calls = services[n].calls?.stages.flat() ?? []
    const asked = calls.filter(call => !call.optional && call.needs > 0).map(call => workloads[call.workload].service)
    return [...hard(services[n]), ...asked]
  })
}

const hard = ({ dependsOn }: Scenario['services'][number]): number[] =>
  dependsOn.flatMap(({ service, kind }) => (kind === 'hard' ? [service] : []))

function closure(first: number, next: (s: number) => readonly number[]): number[] {
  const found = [first]
  for (let i = 0; i < found.length; i++) for (const s of next(found[i])) if (!found.includes(s)) found.push(s)
  return found
}
