import { loadScenario } from '../../src/scenario/index.js'
import { trialsOf } from './trials.js'

export function scenarioFrom(body: string) {
  const { scenario, problems } = loadScenario(`version: 1\nname: x\n${body}`, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems.map(({ message }) => message)))
  return scenario
}

/** The means of a trial for the first service and the first workload. Times are in seconds. */
export function figuresOf(body: string, count = 4) {
  const trials = trialsOf(scenarioFrom(body), count)
  const mean = of => trials.reduce((sum, trial) => sum + of(trial.services[0], trial.workloads[0]), 0) / count
  return {
    down: mean(service => service.downtime) / 1e6,
    outages: mean(service => service.outages),
    lost: mean(service => service.replication?.lost ?? 0),
    failed: mean((_, workload) => workload?.failed ?? 0),
    errors: [...new Set(trials.flatMap(({ workloads }) => workloads[0]?.errors.map(({ kind }) => kind) ?? []))].sort(),
  }
}

export const between = (low: number, high: number) => (value: number) => value >= low && value <= high
