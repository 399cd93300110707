import { describe, expect, it } from 'vitest'
import { sum } from '../../src/base/numerics/index.js'
import {
  detectionTimes,
  podsOf,
  recorded,
  replay,
  scenarioOf,
  simulate,
  spreadOf,
  type Take,
  timesOf,
} from '../real/kubernetes/replay.js'
import { medianOf } from '../real/latency-recording.js'
import { itHolds } from './support/known-miss.js'

/** The model's control plane acts at once. The real one, and `kubectl`, may take this many seconds. */
const LATENCY = 2

/** These were recorded on an overloaded control plane, which took up to 25 s for a step. Only their counts are compared. */
const overloaded = ['rollouts.second', 'drains.second']

const TAINTED = 'a node can be tainted during the very check that stops evictions, and its taint then stays'

/** For each figure that differs, the most by which it does: seconds for a time, otherwise a count. */
const knownMisses = {
  'cluster.first: all nodes are lost, and one returns': {
    reason: TAINTED,
    most: { 'time tainted': 64, 'time created': 64, 'time placed': 34, 'time ready': 34, 'time deleted': 64 },
  },
  'nodes.second: 5 of 6 nodes are lost, and 3 return': { reason: TAINTED, most: { 'time tainted': 48 } },
  'operations.second: nodes are drained in turn': {
    reason: 'the pending pod is placed some seconds after its node is uncordoned',
    most: { 'time placed': 17, 'time ready': 11 },
  },
  'operations.second: a rollout of a StatefulSet': {
    reason: 'the controller goes on 20 s after `min-ready` has passed',
    most: { 'time created': 21, 'time placed': 21, 'time ready': 21, 'time deleted': 21 },
  },
  'spread.second: a skew of 2 over unequal zones': {
    reason: 'the scheduler breaks ties at random: one take of three has another spread',
    most: { 'takes with another spread': 1 },
  },
}

/** The autoscaler's first decision has a random phase, so its times count from the first new pod. */
function fromFirstChange({ homes, events }: Take): Take {
  const begin = events[0]?.kind === 'created' ? events[0].at : 0
  return { homes, events: events.map(event => ({ ...event, at: event.at - begin })) }
}

/** The figures in which model and recording differ, with the largest difference of each. */
function differencesOf(script): Record<string, number> {
  const both: Take[][] = [script.takes.map((take, t) => replay(script, take, t + 1)), script.takes]
  const [simulated, real] = both.map(takes => (script.load ? takes.map(fromFirstChange) : takes))
  const found: Record<string, number> = {}
  const note = (what: string, by: number) => {
    if (by !== 0) found[what] = Math.max(found[what] ?? 0, by)
  }
  /** Adds up over the takes, and over the numbers of a list. */
  const counts = (what: string, figure: (take: Take) => number | number[]) => {
    const [ours, theirs] = [simulated, real].map(takes => takes.flatMap(figure))
    expect(ours).toHaveLength(theirs.length)
    note(what, sum(ours.map((count, i) => Math.abs(count - theirs[i]))))
  }
  const times = (kind: string) => {
    counts(`number ${kind}`, take => timesOf(take, kind).length)
    if (`number ${kind}` in found) return
    for (const k of timesOf(real[0], kind).keys()) {
      const [median, truth] = [simulated, real].map(takes => medianOf(takes.map(take => timesOf(take, kind)[k])))
      const off = Math.abs(median - truth)
      if (!(off <= Math.max(0.05 * truth, LATENCY))) note(`time ${kind}`, off)
    }
  }
  // A scripted node stays up while it is drained, so only lost nodes have taints to compare.
  if (script.steps.some(step => step.crash)) times('tainted')
  // The only pod of a script about taints may be on any node.
  if (script.set.toleration === '60m') return found
  counts('most and fewest pods', take => [podsOf(take).most, podsOf(take).fewest])
  if (overloaded.includes(script.group)) return found
  counts('ready pods', take => podsOf(take).ready)
  const spreads = (take: Take) => JSON.stringify([spreadOf(script, take.homes), spreadOf(script, podsOf(take).nodes)])
  note('takes with another spread', simulated.filter((take, t) => spreads(take) !== spreads(real[t])).length)
  for (const kind of ['created', 'placed', 'ready', 'deleted', 'uncordoned']) times(kind)
  return found
}

describe('Kubernetes 1.32.3', () => {
  for (const script of recorded) {
    const name = `${script.group}: ${script.name}`
    const miss = knownMisses[name]
    const floor = () => {
      const larger = Object.entries(differencesOf(script)).filter(([what, by]) => !(by <= miss.most[what]))
      expect(larger).toEqual([])
    }
    itHolds(name, miss && { ...miss, floor }, () => expect(differencesOf(script)).toEqual({}))
  }

  it.each(['detection.first', 'detection.second'])('%s: marks a node NotReady after the same median time', name => {
    const script = recorded.find(({ group }) => group === name)
    const real = script.takes.flatMap(take => detectionTimes(script, take))
    const one = { ...script, zones: [2], steps: script.steps.slice(0, 1), length: 60 }
    const scenario = scenarioOf(one)
    const simulated = Array.from({ length: 200 }, (_, t) => detectionTimes(one, simulate(scenario, one, t))[0])
    expect(Math.abs(medianOf(simulated) / medianOf(real) - 1)).toBeLessThan(0.05)
  })
})
