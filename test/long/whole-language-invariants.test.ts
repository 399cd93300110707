import { describe, expect, it } from 'vitest'
import { costly } from '../support/costly.js'
import { drawDesign } from '../support/whole-language/designs.js'
import { examine, INVARIANTS, NO_INTERNAL_ERROR } from '../support/whole-language/examine.js'
import { NINES, subjectOf } from '../support/whole-language/subject.js'

const FILE = {
  version: 1,
  name: 'A pair that misses its target',
  horizon: '56d',
  nodes: { box: { count: 2, mtbf: '2d', mttr: '4h' } },
  services: { db: { on: 'box' } },
  expect: ['availability(db) >= 99.9%'],
}

/** A product whose results are changed in place, by a function that also gets the arguments of the call. */
const solving = change => ({
  solveScenario(...args) {
    const result = structuredClone(NINES.solveScenario(...args))
    change(result, ...args)
    return result
  },
})

const running = change => ({
  async runStudy(...args) {
    const result = structuredClone(await NINES.runStudy(...args))
    change(result, ...args)
    return result
  },
})

/** A product whose services have one more outage in each trial of some scenarios. */
const withFurtherOutage = condition => ({
  runTrial(plan, ...args) {
    const trial = NINES.runTrial(plan, ...args)
    const changed = service => ({ ...service, outages: service.outages + Number(condition(plan.scenario)) })
    return { ...trial, services: trial.services.map(changed) }
  },
})

const bounds = (low, high) => solving(({ expectations }) => Object.assign(expectations[0], { low, high }))
const advice = (path, value) => ({ steps: [{ instruction: 'Change it', edits: [{ path, value }] }] })
const solvedService = fields => solving(({ services }) => Object.assign(services[0], fields))
const interval = fields => running(({ services }) => Object.assign(services[0].unavailability, fields))

const passingEarly = running(({ expectations }, _, { trials }) => {
  for (const target of trials === 3 ? expectations : []) target.verdict = 'pass'
})
const byName = solving(({ services }) => (services[0].total *= services[0].id.length))
const byNumberOfServices = solving(({ services }) => (services[0].total *= services.length))
const highCutSet = solving(({ services }) => (services[0].cutSets.sets[0].probability *= 2))
const nonsenseInText = solving(({ scenario }) => (scenario.name = 'Down 120% of the time'))

const failingRequest = {
  runTrial(...args) {
    const trial = NINES.runTrial(...args)
    return { ...trial, workloads: trial.workloads.map(workload => ({ ...workload, failed: 1 })) }
  },
}
/** A product whose trials are changed by a function that also gets their scenario. */
const withTrials = change => ({
  runTrial(plan, ...args) {
    const trial = structuredClone(NINES.runTrial(plan, ...args))
    change(trial, plan.scenario)
    return trial
  },
})
const neverFailing = withTrials(({ workloads }) => Object.assign(workloads[0], { failed: 0 }))
const byMembers = withTrials(({ services }, { nodes }) => (services[0].downtime *= nodes.length ** 2))
const byHorizon = withTrials(({ services }, { horizon }) => (services[0].downtime += horizon / 10))
const byOwnWord = ({ services }) => (services[0].outages = { count: Number(services[0].id === 'db') })
const byContainedWord = solving(({ services }) => (services[0].total *= /shards-/.test(services[0].id) ? 2 : 1))
const renaming = (name: string) => result => Object.assign(result.scenario ?? result, { name })
const comparing = change => ({
  async compare(...args) {
    const result = structuredClone(await NINES.compare(...args))
    change(result)
    return result
  },
})

/** A product whose only advice is a slightly faster repair, with these claims. */
function boastingAdvice(name: string, claims) {
  const edits = [{ path: ['nodes', 'box', 'mttr'], value: '230m' }]
  const steps = [{ instruction: 'Repair it', unavailability: 0.0055, meets: false, edits, ...claims }]
  const withSteps = result => ({
    ...result,
    services: result.services.map(service => ({ ...service, advice: { target: 0.002, steps } })),
  })
  return { [name]: (...args) => withSteps(name === 'withAdvice' ? args[0] : NINES.solveScenario(...args)) }
}

const BREACHES = [
  ['bounds of solve hold', bounds(0, 0.003), /solve gives 0 to 0.003/],
  ['bounds of solve hold', bounds(0.01, null), /solve gives 0.01 to null/],
  ['few trials hold', passingEarly, /many trials say fail/],
  ['targets change nothing', withFurtherOutage(({ expectations }) => expectations.length > 0), /db.outages/],
  ['names change nothing', byName, /db.total/],
  ['an unrelated service changes nothing', byNumberOfServices, /in solve, db.total/],
  ['an unrelated service changes nothing', withFurtherOutage(({ services }) => services.length > 1), /in run/],
  ['advice of solve applies', solvedService({ advice: advice(['nodes', 'box', 'count'], '2') }), /changes nothing/],
  ['advice of run applies', { withAdvice: () => advice(['nodes', 'box', 'count'], '0') }, /is refused/],
  ['figures of solve are possible', solvedService({ diagramNodes: -1 }), /diagramNodes is -1/],
  ['figures of solve are possible', solvedService({ waiting: 1.5 }), /waiting is 1.5/],
  ['figures of solve are possible', highCutSet, /its cut set/],
  ['figures of solve are possible', nonsenseInText, /the report has/],
  ['figures of run are possible', interval({ level: Number.NaN }), /level is NaN/],
  ['figures of run are possible', interval({ low: 0.5 }), /not in order/],
  ['ticks and figures of advice hold', boastingAdvice('solveScenario', { meets: true }), /solve: .* is ticked/],
  ['ticks and figures of advice hold', boastingAdvice('withAdvice', { unavailability: 1e-9 }), /run: .* promises 1e-9/],
  ['a healthy system fails no request', failingRequest, /on nodes, 1 of \d+ requests fail/],
  ['our words as names change no solve', solving(byOwnWord), /outages.count.* is 0, and was 1/],
  ['our words as names change no solve', byContainedWord, /all names contain our words/],
  ['our words as names change no run', running(byOwnWord), /outages.count.* is 0, and was 1/],
  ['output of solve is readable', solving(renaming('Up for 12,345,678,901,234,567 years')), /solve as text/],
  ['output of run is readable', running(renaming(`One in ${1 / 0}`)), /run as text has .*Infinity/],
  ['output of compare is readable', comparing(renaming(`${undefined}`)), /compare as text has .*undefined/],
]

/** Two servers, of which one is away for 20 s. In place of the drawn shop under load. */
function smallShop() {
  const healthy = {
    version: 1,
    name: 'A small shop',
    horizon: '1m',
    nodes: { spare: {}, web: { count: 2 } },
    services: { other: { on: 'spare' }, shop: { on: 'web', balancer: { policy: 'round-robin' } } },
    workload: { users: { to: 'shop', arrivals: '2/s', service: '40ms', timeout: '1s' } },
  }
  const fault = { for: { constant: '20s' }, crash: 'web-1' }
  return { healthy, fault, scripted: { ...healthy, faults: { trouble: { at: '10s', ...fault } } } }
}

const leaking = {
  startWorld(...args) {
    const world = NINES.startWorld(...args)
    world.state.pools[1].members[0].inFlight++
    return world
  },
}
const blamingLoad = withTrials(({ workloads }) => {
  for (const charge of workloads[0].charges ?? []) charge.cause++
})
const passingShortRuns = running(({ expectations }, { horizon }) => {
  for (const target of horizon < 60e6 ? expectations : []) target.verdict = 'pass'
})
const byFirstService = running(({ expectations }, { services }) => {
  expectations[0].verdict = services[0].id === 'shop' ? 'pass' : 'fail'
})
const tying = comparing(result => {
  const tied = result.variants.slice(1).map(({ name }) => name)
  Object.assign(result, {
    tied,
    best: result.variants[0].name,
    notes: [],
    expectations: [],
    variants: result.variants.map(v => ({ ...v, expectations: [] })),
  })
})

describe('the invariants under load', () => {
  const withoutFault = { faults: {} }

  it.each([
    ['nothing leaks', leaking, /shop.members.0.inFlight is 1/],
    ['a cause is a cause', blamingLoad, /it charges \d+ to /],
    ['the horizon does not decide', passingShortRuns, /only the short run passes request-availability/],
    ['order does not matter', byFirstService, /the verdict on .* turns/],
    ['compare agrees with run', tying, /runs differ in request-availability.*no difference/],
  ])('find a planted breach, and none without it: %s', async (invariant, faulty, finding) => {
    const findingsWith = product => INVARIANTS[invariant](subjectOf(FILE, { product }), smallShop(), withoutFault)
    expect((await findingsWith({ ...NINES, ...faulty })).join()).toMatch(finding)
    expect(await findingsWith(NINES)).toEqual([])
  })
})

describe('the invariants of generated scenarios', () => {
  /** The invariants under load draw a system of their own, which takes seconds. */
  const invariants = '^(?!nothing leaks|a cause|the horizon|order|compare agrees)'
  const subjectWith = faulty => subjectOf(FILE, { product: { ...NINES, ...faulty } })

  it('are all tried on a plain file, and find nothing', async () => {
    const tried = Object.keys(INVARIANTS).filter(name => new RegExp(invariants).test(name))
    expect(await examine(FILE, { invariants })).toEqual({ refusal: '', isCapped: false, tried, findings: [] })
  })

  costly.each(BREACHES)('find planted breach %#: %s', async (invariant, faulty, finding) => {
    expect((await INVARIANTS[invariant](subjectWith(faulty))).join('\n')).toMatch(finding)
  })

  it.each([
    ['requests agree with time', neverFailing, /requests fail for 0 s/],
    ['protection does no harm', byMembers, /"count":4} is down for/],
    ['the system recovers', byHorizon, /twice the horizon raises down/],
    ['settings act', neverFailing, /and 0 s of failed requests/],
  ])('find a planted breach under one fault: %s', async (invariant, faulty, finding) => {
    const designs = Array.from({ length: 100 }, (_, seed) => drawDesign(`${seed}`, 'standby'))
    const losesPrimary = ({ faults }) => faults?.trouble.crash === 'db-1' && faults.trouble.for === '120s'
    const design = designs.find(({ fileOf }) => losesPrimary(fileOf()))
    expect((await INVARIANTS[invariant](subjectWith(faulty), design)).join()).toMatch(finding)
  })

  it.each(['disk-stall', 'partition', 'one-way'])('find a product that ignores a fault of the kind %s', async kind => {
    const file = {
      ...FILE,
      nodes: { box: {}, web: {} },
      services: { db: { on: 'box' }, shop: { on: 'web', 'depends-on': 'db' } },
    }
    const runStudy = (scenario, options) =>
      NINES.runStudy({ ...scenario, faults: scenario.faults.filter(({ effect }) => effect.kind !== kind) }, options)
    const findingsWith = product => INVARIANTS['faults act'](subjectOf(file, { product }), 'box')
    expect((await findingsWith({ ...NINES, runStudy })).join()).toContain(`needs box, and passes with {"${kind}"`)
    expect(await findingsWith(NINES)).toEqual([])
  })

  it('find a pass that rests on a promotion of no time', async () => {
    const file = {
      ...FILE,
      nodes: { box: { count: 2, mtbf: '2d', mttr: '1m' } },
      services: { db: { on: 'box', standby: { detector: { timeout: '5s' } } } },
    }
    const trusting = running(({ expectations }) => {
      for (const target of expectations) target.verdict = target.withdrawn ?? target.verdict
    })
    const findingsOf = faulty =>
      INVARIANTS['a pass holds with the starting values'](subjectOf(file, { product: { ...NINES, ...faulty } }))
    expect(await findingsOf({})).toEqual([])
    expect((await findingsOf(trusting)).join()).toContain('is missed with the starting values')
  })

  it('report an internal error once', async () => {
    const product = { ...NINES, ...running(result => result.missing.field) }
    const { findings } = await examine(FILE, { product, invariants })
    expect(findings).toEqual([{ invariant: NO_INTERNAL_ERROR, finding: expect.stringContaining('TypeError') }])
  })

  it('drop an alarm that the longer run does not confirm', async () => {
    const unlucky = running(({ expectations }, _, { seed }) => {
      if (seed === 'long') Object.assign(expectations[0].observed, { low: 0.5, high: 0.6 })
    })
    expect(await INVARIANTS['bounds of solve hold'](subjectWith(unlucky))).toEqual([])
  })

  it('count a scenario with too many events as capped', async () => {
    const { isCapped, findings } = await examine({ ...FILE, horizon: '200y' }, { withSearches: false, invariants })
    expect({ isCapped, findings }).toEqual({ isCapped: true, findings: [] })
  })
})
