import type { Distribution } from '../../../base/distributions/index.js'
import type { ClusterNode, Fault, FaultEffect, Scenario, Service, Workload } from '../../../scenario/index.js'
import { type MemberCondition, type Plan, readConfiguration, type ServiceConfiguration } from '../../cluster/index.js'

/** The scenario as written, and its plan without requests. */
export interface BaseScenario {
  readonly scenario: Scenario
  readonly plan: Plan
}

/** The configuration of the service from `at` on, counted from the start. */
export interface Stage {
  readonly at: number
  readonly configuration: string
}

const never: Distribution = { kind: 'constant', value: 0 }

/**
 * Builds a scenario of one service without random faults. Scripted faults take it from configuration to configuration.
 * Each dependency is a single node that is up or down. The balancer and the workloads of the service stay as they are.
 */
export function staged(
  { scenario, plan }: BaseScenario,
  s: number,
  stages: readonly Stage[],
  { workloads, horizon }: { readonly workloads: readonly Workload[]; readonly horizon: number },
): Scenario {
  const service = scenario.services[s]
  const needed = service.dependsOn.filter(d => d.kind === 'hard')
  const members = service.members.map(n => withoutFailures(scenario.nodes[n]))
  const standIns = needed.map((_, d) =>
    withoutFailures({ ...scenario.nodes[service.members[0]], id: `needed ${d + 1}` }),
  )
  const steps = stages.map(({ at, configuration }) => ({ at, ...readConfiguration(configuration) }))
  return {
    ...base(scenario, horizon),
    nodes: [...members, ...standIns],
    services: [
      {
        ...service,
        members: [...members.keys()],
        redundancy: service.needsMajority ? service.redundancy : { kind: 'k-of-n', needs: 1 },
        dependsOn: needed.map((_, d) => ({ service: d + 1, kind: 'hard' })),
      },
      ...needed.map((_, d) => standIn(`needed ${d + 1}`, members.length + d)),
    ],
    workloads: workloads.map(workload => ({ ...workload, service: 0 })),
    faults: [...members.keys()]
      .flatMap(m => faultsOf(m, steps, horizon, plan))
      .concat(
        needed.flatMap((_, d) =>
          intervalsOf(steps, horizon, ({ dependencies }) => (dependencies[d] ? [] : ['down'])).map(stretch =>
            fault(`needed ${d + 1}`, stretch, { kind: 'crash', nodes: [members.length + d] }),
          ),
        ),
      ),
  }
}

function base(scenario: Scenario, horizon: number): Omit<Scenario, 'nodes' | 'services' | 'workloads' | 'faults'> {
  const { traffic: _, operations: __, pagers: ___, ...rest } = scenario
  return {
    ...rest,
    horizon,
    warmup: 0,
    trials: 1,
    precision: 0,
    start: 'new',
    calendar: 'plain',
    startDate: '',
    domains: [],
    detectors: [],
    expectations: [],
    limits: { eventsPerTrial: Number.MAX_SAFE_INTEGER, outagesKept: 1 },
  }
}

const withoutFailures = (node: ClusterNode): ClusterNode => ({
  ...node,
  domain: -1,
  failures: [],
  boot: never,
  disk: { ...node.disk, stallEvery: null },
})

function standIn(id: string, node: number): Service {
  return {
    id,
    members: [node],
    redundancy: { kind: 'k-of-n', needs: 1 },
    dependsOn: [],
    balancer: null,
    concurrency: 1,
    queue: 0,
  }
}

type Step = ServiceConfiguration & { readonly at: number }

interface WordInterval {
  readonly word: string
  readonly from: number
  readonly to: number
}

/** The intervals in which each word of the steps applies without a break. */
function intervalsOf(
  steps: readonly Step[],
  horizon: number,
  wordsOf: (step: Step) => readonly string[],
): WordInterval[] {
  const open = new Map<string, number>()
  const done: WordInterval[] = []
  for (const step of steps) {
    const words = wordsOf(step)
    for (const [word, from] of open) {
      if (words.includes(word)) continue
      open.delete(word)
      done.push({ word, from, to: step.at })
    }
    for (const word of words) if (!open.has(word)) open.set(word, step.at)
  }
  for (const [word, from] of open) done.push({ word, from, to: Math.max(from, horizon) + 1 })
  return done.sort((a, b) => a.from - b.from)
}

function faultsOf(m: number, steps: readonly Step[], horizon: number, plan: Plan): Fault[] {
  const atSteps = steps.map(({ members }) => memberFaultsOf(members[m], m, plan))
  const effects = new Map(atSteps.flat())
  const words = new Map(steps.map((step, i) => [step, atSteps[i].map(([word]) => word)]))
  return intervalsOf(steps, horizon, step => words.get(step) as string[]).map(stretch =>
    fault(`${m + 1}`, stretch, effects.get(stretch.word) as FaultEffect),
  )
}

function fault(of: string, { word, from, to }: WordInterval, effect: FaultEffect): Fault {
  return {
    id: `${of} ${word} at ${from}`,
    when: { kind: 'at', times: [from] },
    duration: { kind: 'constant', value: to - from },
    effect,
  }
}

/** A word for something that is wrong with a member, and the fault that brings it about. */
type MemberFault = readonly [word: string, effect: FaultEffect]

/** What is wrong with member `m`. One that does not run has no other fault. */
function memberFaultsOf(member: MemberCondition, m: number, plan: Plan): readonly MemberFault[] {
  const parts = member.running ? (Object.keys(memberFaults) as (keyof MemberCondition)[]) : (['running'] as const)
  return parts.flatMap(part => (memberFaults[part] as MemberFaultsOf<unknown>)(member[part], m, plan))
}

type MemberFaultsOf<V> = (value: V, m: number, plan: Plan) => readonly MemberFault[]

const inward = (m: number) => ({ from: [-1], to: [m] })
const outward = (m: number) => ({ from: [m], to: [-1] })

/** For every part of a condition. */
const memberFaults: { readonly [Part in keyof MemberCondition]: MemberFaultsOf<MemberCondition[Part]> } = {
  running: (running, m) => (running ? [] : [['down', { kind: 'crash', nodes: [m] }]]),
  paused: (paused, m) => (paused ? [['paused', { kind: 'pause', nodes: [m] }]] : []),
  slow: (factor, m) => (factor === 1 ? [] : [[`slow=${factor}`, { kind: 'slow', nodes: [m], factor }]]),
  deaf: (deaf, m) => (deaf ? [['cut-in', { kind: 'one-way', ...inward(m) }]] : []),
  mute: (mute, m) => (mute ? [['cut-out', { kind: 'one-way', ...outward(m) }]] : []),
  lossIn: (loss, m) => (loss > 0 ? [[`loss-in=${loss}`, { kind: 'loss', ...inward(m), loss }]] : []),
  lossOut: (loss, m) => (loss > 0 ? [[`loss-out=${loss}`, { kind: 'loss', ...outward(m), loss }]] : []),
  delaysIn: (sources, m, plan) =>
    sources.map(f => [`delay-in=${f}`, { kind: 'delay', ...inward(m), by: delayOf(f, plan) }]),
  delaysOut: (sources, m, plan) =>
    sources.map(f => [`delay-out=${f}`, { kind: 'delay', ...outward(m), by: delayOf(f, plan) }]),
}

function delayOf(source: number, plan: Plan): Distribution {
  const { effect } = plan.sources[source]
  if (effect.kind !== 'delay') throw new Error(`source ${source} delays nothing`)
  return effect.by
}
