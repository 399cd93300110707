import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { fitsFastPath } from '../../../src/simulate/cluster/fast-path/eligibility.js'
import { fastTrial } from '../../../src/simulate/cluster/fast-path/trial.js'
import { compile, runTrial, startWorld, summarise, trialWithPauses } from '../../../src/simulate/cluster/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { loadPinned } from '../../support/pinned.js'
import { constant, DAY, domain, exponential, mode, node, scenario, service } from '../../support/scenarios.js'

/** A system with overlapping faults. Constant times make many events simultaneous, and tiny ones test the rounding. */
function generated(seed) {
  const stream = new SeedTree(`fast path ${seed}`).stream()
  const pick = (...all) => all[stream.below(all.length)]
  const some = (least, most, make) => Array.from({ length: least + stream.below(most - least + 1) }, (_, i) => make(i))
  const subset = count => [...new Set(some(1, count, () => stream.below(count)))]
  const unit = pick(0.5, 1, 1000, DAY)
  const isRegular = pick(false, false, true)
  const distribution = mean =>
    isRegular
      ? constant(pick(1, 2) * mean * unit)
      : pick(
          exponential(mean * unit),
          exponential(mean * unit),
          constant(mean * unit),
          { kind: 'weibull', shape: pick(0.7, 2), scale: mean * unit },
          { kind: 'lognormal', mu: Math.log(mean * unit), sigma: 1 },
          { kind: 'empirical', values: [0, mean * unit, 2 * mean * unit] },
        )
  // One crash of one step and members to spare, which the fast path has a shortcut for.
  const isSimple = seed % 2 === 0
  const step = () => (isSimple ? constant(0) : pick(constant(0), constant(0), distribution(1)))
  const repair = () => ({
    detect: step(),
    diagnose: step(),
    repair: pick(distribution(1), distribution(3), step()),
    restore: step(),
  })
  const modes = (...effects) =>
    some(0, 2, i =>
      mode(distribution(pick(10, 40)), constant(0), {
        name: `mode-${i}`,
        repair: repair(),
        effect: pick(...effects),
        aging: pick('while-up', 'always'),
      }),
    )
  const domains = some(0, 3, d =>
    domain(`d${d}`, { parent: stream.below(d + 1) - 1, failures: modes('power', 'network') }),
  )
  const nodes = some(1, 6, n =>
    node(`n${n}`, {
      domain: stream.below(domains.length + 1) - 1,
      failures: isSimple
        ? [mode(distribution(10), distribution(1), { aging: pick('while-up', 'always') })]
        : modes('crash', 'crash', 'crash', 'pause', 'slow'),
      boot: step(),
      clock: { drift: pick(0, 1e-5) },
      disk: {
        sync: constant(0),
        stallEvery: isSimple ? null : pick(null, null, distribution(40)),
        stall: distribution(1),
      },
    }),
  )
  const effect = () =>
    domains.length > 0 && pick(false, true)
      ? { kind: pick('power', 'network'), domain: stream.below(domains.length) }
      : { kind: pick('crash', 'pause'), nodes: subset(nodes.length) }
  const faults = some(0, 2, f => ({
    id: `f${f}`,
    when: { kind: 'law', law: distribution(30) },
    duration: distribution(2),
    effect: effect(),
  }))
  const services = some(1, 3, s => {
    const isNested = s > 0 && pick(false, false, true)
    const members = subset(isNested ? s : nodes.length)
    return service(`s${s}`, isNested ? [] : members, {
      ...(isNested && { of: members }),
      // A service that needs a disk which stalls is left to the general world.
      stateful: false,
      redundancy: {
        kind: 'k-of-n',
        needs: 1 + stream.below(isSimple ? Math.ceil(members.length / 2) : members.length),
      },
      dependsOn: s === 0 ? [] : pick([], subset(s)).map(on => ({ service: on, kind: pick('hard', 'soft') })),
    })
  })
  const minutes = { metric: 'good-minutes', subject: 's0', quantile: 0, errorShare: 0.5 }
  return scenario({
    domains,
    nodes,
    faults,
    services,
    horizon: 80 * unit,
    warmup: pick(0, 7),
    start: pick('new', 'steady'),
    limits: { eventsPerTrial: 1e6, outagesKept: pick(1, 1000) },
    ...pick({}, { compared: [minutes] }),
  })
}

function inGeneralWorld(plan, seed, trial) {
  const world = startWorld(plan, seed, trial)
  world.run()
  return summarise(world)
}

const onFastPath = (plan, seed, trial) => fastTrial(plan, seed, trial, Infinity).next().value

const single = (more, ofMode) =>
  scenario({
    nodes: [node('n', { failures: [mode(exponential(DAY), constant(DAY), ofMode)] })],
    services: [service('s', [0])],
    ...more,
  })

describe('the fast path', () => {
  costly('gives the summaries of the general world, byte for byte', () => {
    let outages = 0
    for (let seed = 0; seed < sized(60, 1000); seed++) {
      const plan = compile(generated(seed))
      for (const trial of [2, 1]) {
        const expected = inGeneralWorld(plan, 'seed', trial)
        expect(JSON.stringify(onFastPath(plan, 'seed', trial)), `system ${seed}`).toBe(JSON.stringify(expected))
        outages += expected.services[0].outages
      }
    }
    expect(outages).toBeGreaterThan(100)
  })

  it.each(['single-server', 'web-shop', 'rack-power'])('runs %s', name => {
    const plan = compile(loadPinned(name).scenario)
    expect(onFastPath(plan, 'seed', 3)).toEqual(inGeneralWorld(plan, 'seed', 3))
  })

  it('leaves a plan with a key that it does not know to the general world', () => {
    const fits = made => fitsFastPath(compile(made))
    expect(fits(single())).toBe(true)
    expect(fits(single({ future: 1 }))).toBe(false)
    expect(fits(single({}, { future: 0 }))).toBe(false)
    expect(fits(single({}, { effect: 'kill-process' }))).toBe(false)
    expect(fits(single({ services: [service('s', [0], { future: {} })] }))).toBe(false)
    expect(fitsFastPath({ ...compile(single()), future: true })).toBe(false)
  })

  it('keeps trials of one plan apart that pause and overlap', () => {
    const plan = compile(single())
    const paused = trialWithPauses(plan, 'seed', 1, 100)
    expect(paused.next().done).toBe(false)
    expect(runTrial(plan, 'other', 2)).toEqual(inGeneralWorld(plan, 'other', 2))
    let step = paused.next()
    while (!step.done) step = paused.next()
    expect(step.value).toEqual(inGeneralWorld(plan, 'seed', 1))
  })

  it('allows as many events as the general world', () => {
    const { events } = inGeneralWorld(compile(single()), 'seed', 1)
    const limited = eventsPerTrial => compile(single({ limits: { eventsPerTrial, outagesKept: 10 } }))
    expect(onFastPath(limited(events), 'seed', 1).events).toBe(events)
    expect(() => runTrial(limited(events - 1), 'seed', 1)).toThrow(`trial 1: more than ${events - 1} events`)
  })
})
