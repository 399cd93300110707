/** What must hold for the causes, verdicts and comparisons of requests. Each generated scenario gets a system of its own. */
import { quietAnswer } from '../../../../src/results/report/compare/answer.js'
import { causeOfRequest, compile } from '../../../../src/simulate/cluster/index.js'
import { ComparisonInput, designOf } from '../../../../src/simulate/compare/index.js'
import { diceOf } from '../dice.js'
import { drawLoadedSystem, FAULT_AT } from '../loaded-systems.js'
import { errorsOf, load } from '../subject.js'
import { policyName } from '../traffic.js'

const finding = (text: string, file): string[] => [`${text}: ${JSON.stringify(file)}`]

function scenarioOf(file) {
  const read = load(file)
  if (read.scenario === null) throw new Error(`a system is refused: ${errorsOf(read)}: ${JSON.stringify(file)}`)
  return read.scenario
}

const run = ({ product }, file, trials: number, seed = 'load') =>
  product.runStudy(scenarioOf(file), { workers: 1, file: 'a.yaml', precision: 0, trials, seed })

/** The failed requests of clients in one trial, by cause. */
function chargesIn({ product }, file, trial = 1) {
  const plan = compile(scenarioOf(file))
  return product
    .runTrial(plan, 'load', trial)
    .workloads.filter((_, w) => plan.scenario.workloads[w].caller === undefined)
    .flatMap(({ charges = [] }) => charges.map(({ cause, count }) => ({ id: causeOfRequest(plan, cause).id, count })))
}

const total = charges => charges.reduce((sum, { count }) => sum + count, 0)

/** A fault changes all later draws. So a system that fails a request now and then may do so after it, and not without it. */
const HEALTHY_TRIALS = 50

/** If no request fails without a scripted fault, the failures with it are charged to that fault or to its failover. */
export function causeIsCause(subject, system = drawLoadedSystem(subject.file.name)): string[] | null {
  if (chargesIn(subject, system.healthy).length > 0) return null
  const charges = chargesIn(subject, system.scripted)
  const others = charges.filter(({ id }) => !id.includes('trouble') && !id.endsWith('/failover'))
  if (others.length === 0) return []
  for (let trial = 2; trial <= HEALTHY_TRIALS; trial++)
    if (chargesIn(subject, system.healthy, trial).length > 0) return null
  const blamed = others.map(({ id, count }) => `${Math.round(count)} to ${id}`).join(', ')
  return finding(`of ${Math.round(total(charges))} failures, it charges ${blamed}`, system.scripted)
}

/** In seconds. The short run has a fault for one seed in ten, and the long run has twelve. */
const MTBF = 1800
const SHORT = { horizon: 30, trials: 6 }
const LONG = { horizon: 3 * MTBF, trials: 4 }

/** The targets allow for this share of what the long run is expected to have. */
const ALLOWED = 0.5

/** Targets that the long run should miss, because it has one fault in each `MTBF`. One scripted fault shows what each costs. */
async function missedTargets(subject, { healthy, fault }): Promise<string[]> {
  const seconds = 400
  const scale = (ALLOWED * seconds) / MTBF
  const tails = [0.5, 0.2, 0.1, 0.05, 0.02]
  const quantile = (tail: number): string => `latency(users, p${(100 - 100 * tail).toFixed(3)})`
  const { expectations } = await run(
    subject,
    {
      ...healthy,
      horizon: `${seconds}s`,
      faults: { trouble: { at: `${FAULT_AT}s`, ...fault } },
      expect: ['request-availability(users) >= 50%', ...tails.map(tail => `${quantile(tail)} <= 1s`)],
    },
    // One trial gives no estimate of a percentile.
    2,
  )
  const [failed, ...latencies] = expectations.map(({ observed }) => observed?.value ?? 0)
  const ofLatency = tails.map((tail, i) => `${quantile(tail * scale)} <= ${Math.ceil((0.9 * latencies[i]) / 1000)}ms`)
  return [
    ...(failed > 0 ? [`request-availability(users) >= ${(100 - 100 * failed * scale).toFixed(6)}%`] : []),
    ...ofLatency.filter((_, i) => latencies[i] > 0),
  ]
}

/** With random faults, a short run never passes a target on requests or latency that a long run misses. */
export async function horizonDoesNotDecide(subject, system = drawLoadedSystem(subject.file.name)) {
  const expect = await missedTargets(subject, system)
  if (expect.length === 0) return null
  const file = { ...system.healthy, faults: { trouble: { mtbf: `${MTBF}s`, ...system.fault } }, expect }
  const judged = async ({ horizon, trials }) =>
    (await run(subject, { ...file, horizon: `${horizon}s` }, trials)).expectations
  const short = await judged(SHORT)
  if (short.every(({ verdict }) => verdict !== 'pass')) return []
  // The scripted fault has already shown twice what the target allows, so the estimate is enough to confirm it.
  const long = await judged(LONG)
  const wrong = expect.filter((_, i) => short[i].verdict === 'pass' && long[i].observed.value > long[i].threshold)
  return wrong.length === 0 ? [] : finding(`only the short run passes ${wrong.join(' and ')}`, file)
}

/** The file with one other setting. Any number or flag may change, so no list of settings can forget one. */
function changedCopy(file, dice) {
  const copy = structuredClone(file)
  const changes = [() => (copy.services.shop.balancer.policy = policyName(dice))]
  const scaled = number => Math.ceil(number * dice.pick(0.25, 4))
  function collect(map) {
    for (const [key, value] of Object.entries(map)) {
      if (typeof value === 'object') collect(value)
      else if (typeof value === 'boolean') changes.push(() => (map[key] = !value))
      else if (typeof value === 'number') changes.push(() => (map[key] = scaled(value)))
      else if (/^\d/.test(value)) changes.push(() => (map[key] = value.replace(/\d+/, scaled)))
    }
  }
  for (const section of Object.values(copy)) if (typeof section === 'object') collect(section)
  dice.oneOf(...changes)
  return copy
}

const TRIALS = 5
const CHANGES = 2
const TARGETS = [undefined, undefined, ['availability(shop) >= 1%'], ['request-availability(users) >= 1%']]

/** The intervals of the failed requests and of two latencies, for each workload. */
async function intervalsIn(subject, file) {
  const expect = Object.keys(file.workload).flatMap(id => [
    `request-availability(${id}) >= 1% at 99.9%`,
    ...['p50', 'p99'].map(quantile => `latency(${id}, ${quantile}) <= 1h at 99.9%`),
  ])
  return (await run(subject, { ...file, expect }, TRIALS, 'apart')).expectations
}

/** Two figures clearly differ if this factor lies between their intervals. */
const CLEAR_FACTOR = 1.5

/** `compare` never says only "no difference" where separate runs clearly differ in failed requests or latency. */
export async function compareAgreesWithRun(subject, system = drawLoadedSystem(subject.file.name), given?) {
  const dice = diceOf(`${system.healthy.name} changes`, 0)
  const file = { ...system.scripted, horizon: '1m', expect: dice.pick(...TARGETS) }
  const before = await intervalsIn(subject, file)
  const others = given ? [{ ...file, ...given }] : Array.from({ length: CHANGES }, () => changedCopy(file, dice))
  let isTried = false
  for (const other of others.filter(one => load(one).scenario !== null)) {
    const differing = (await intervalsIn(subject, other)).find(({ observed: b }, i) => {
      const a = before[i].observed
      return a && b && Math.max(a.low, b.low) > CLEAR_FACTOR * Math.min(a.high, b.high)
    })
    if (differing === undefined) continue
    isTried = true
    const files = [file, other].map((one, i) => ({ file: `${i}.yaml`, ...load(one) }))
    const design = designOf(new ComparisonInput(files, { trials: TRIALS }))
    const result = await subject.product.compare(design, { workers: 1 })
    const answer = quietAnswer(result)
    if (/(no|negligible) difference/.test(answer) && !result.notes.some(({ code }) => code === 'R548'))
      return finding(`runs differ in ${differing.text}, and it says "${answer}"`, [file, other])
  }
  return isTried ? [] : null
}
