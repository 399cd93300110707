import { expect, it } from 'vitest'
import { newProgress } from '../../../src/algorithms/protocols/raft/first-state.js'
import { resetProgress } from '../../../src/algorithms/protocols/raft/progress.js'
import { SeedTree } from '../../../src/base/random/index.js'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { compile, startWorld } from '../../../src/simulate/cluster/index.js'
import { viewOf } from '../../../src/simulate/cluster/services/views.js'
import { Trace } from '../../../src/simulate/kernel/index.js'
import { sized } from '../../support/effort.js'

function generated(seed: string): Scenario {
  const stream = new SeedTree(seed).stream()
  const oneOf = (...choices: (string | number)[]) => choices[stream.below(choices.length)]
  const when = () => `at: ${1 + stream.below(25)}s, for: ${1 + stream.below(3000)}ms`
  const text = `
version: 1
name: generated
horizon: 30s
fidelity: ${oneOf('leap', 'leap', 'full')}
network:
  default: { latency: ${oneOf('1ms', '{ lognormal: { median: 500us, p99: 3ms } }')}, loss: ${oneOf('0%', '0%', '1%')} }
nodes:
  n: { count: ${oneOf(3, 5, 7)}, mtbf: 1m, mttr: 3s, disk: { sync: 1ms..3ms } }
services:
  group: { on: n, protocol: ${oneOf('raft', 'raft', 'multi-paxos', 'zab', 'vsr')} }
faults:
  cut: { ${when()}, partition: [[n-1], [n-2, n-3]] }
  paused: { ${when()}, pause: n-2 }
`
  const { scenario, problems } = loadScenario(text, 'generated.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

it.each(Array.from({ length: sized(12, 300) }, (_, i) => `group ${i}`))('%s runs the same without fast paths', seed => {
  const plan = compile(generated(seed))
  const fast = startWorld(plan, seed, 1)
  // A detailed trace makes every message arrive by the general code.
  const general = startWorld(plan, seed, 1, new Trace('detail', () => {}))
  general.observers.push(() => {
    general.tools.views.pop()
    for (const host of general.tools.hosts) Object.assign(host, { links: [], streams: [], disk: null })
  })
  for (let time = 0; time <= plan.to; time += 1_000_000) {
    fast.run(time)
    general.run(time)
    expect(viewOf(fast, 0)).toEqual(viewOf(general, 0, new Set()))
    expect(fast.state.groups).toEqual(general.state.groups)
  }
  expect(fast.fingerprint()).toBe(general.fingerprint())
})

it('a Raft leader resets every field of a progress, except those that outlive a term', () => {
  const progress = newProgress()
  for (const [key, value] of Object.entries(progress))
    Object.assign(progress, { [key]: Array.isArray(value) ? [7] : 7 })
  resetProgress(progress, 3)
  expect(progress).toEqual({ ...newProgress(), next: 3, member: 7, handed: [7], handedBefore: 7 })
})
