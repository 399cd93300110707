/**
 * Relations between time and requests, and between a design and a similar one, under one scripted fault. Each generated
 * scenario gets a design of its own, which follows from its name.
 */
import { compile } from '../../../../src/simulate/cluster/index.js'
import { drawDesign, WRITES } from '../designs.js'
import { errorsOf, load } from '../subject.js'

/** The order of heartbeats decides, and it differs between trials. */
const TRIALS = 12

/** Requests make trials dear. Where they only follow the service's state, each trial shows the same. */
const FEW_TRIALS = 3

const SECOND = 1e6

function scenarioOf(file) {
  const read = load(file)
  if (read.scenario === null) throw new Error(`a design is refused: ${errorsOf(read)}: ${JSON.stringify(file)}`)
  return read.scenario
}

/** The means of a trial for `db` and its users. Times are in seconds. */
function figuresOf({ product }, file, count = TRIALS) {
  const scenario = scenarioOf(file)
  const plan = compile(scenario)
  const trials = Array.from({ length: count }, (_, t) => product.runTrial(plan, 'one fault', t + 1))
  const mean = of => trials.reduce((sum, trial) => sum + of(trial.services[0], trial.workloads[0]), 0) / count
  return {
    down: mean(db => db.downtime) / SECOND,
    dual: mean(db => db.dual) / SECOND,
    lost: mean(db => db.replication?.lost ?? 0),
    stale: mean(db => db.failoverData?.staleWrites ?? 0),
    /** The share of failed requests, as the seconds in which they arrive. */
    failing: (mean((_, users) => (users ? users.failed / users.requests : 0)) * scenario.horizon) / SECOND,
    starts: trials.flatMap(({ services }) => services[0].records.map(({ start }) => start / SECOND)),
  }
}

const rounded = (value: number): number => Number(value.toPrecision(3))
const finding = (text: string, file): string[] => [`${text}: ${JSON.stringify(file)}`]

/** The shares of the horizon by which failed requests may fall short of the downtime, and exceed it. */
const [FEWER, MORE] = [0.015, 0.025]

/** Requests fail while their service is down. With a primary, they fail at no other time. */
export async function requestsAgreeWithTime(subject, design = drawDesign(subject.file.name)): Promise<string[]> {
  const [direct, called] = [design.fileOf(), design.fileOf({ isCalled: true })]
  const sampled = { ...direct, traffic: 'sampled' }
  const request = { workers: 1, seed: 'one fault', trials: FEW_TRIALS, precision: 0, trialsOnly: true }
  const { services, workloads } = await subject.product.runStudy(scenarioOf(sampled), { ...request, file: 'a.yaml' })
  // A sample has its own elections, so it is compared by the point of its interval that is nearest to the downtime.
  const [{ value }, { low, high }] = [services[0].unavailability, workloads[0].unavailability]
  const ofSample = { down: value * design.horizon, failing: Math.min(high, Math.max(low, value)) * design.horizon }
  const ways = [
    [direct, figuresOf(subject, direct)],
    [called, figuresOf(subject, called, FEW_TRIALS)],
    [sampled, ofSample],
  ]
  for (const [file, { down, failing }] of ways) {
    const excess = (failing - down) / design.horizon
    if (excess < -FEWER || (excess > MORE && !design.isLeaderless))
      return finding(`down for ${rounded(down)} s, and requests fail for ${rounded(failing)} s`, file)
  }
  return []
}

/** Jitter, and the writes of one heartbeat interval when two primaries meet. */
const SLACK = { seconds: 3, writes: 1.5 * WRITES }

/** A further member or a safer setting does not double the lost writes. A further member does not add a third to the downtime. */
export function protectionDoesNoHarm(subject, design = drawDesign(subject.file.name)): string[] {
  const plain = figuresOf(subject, design.fileOf({ hasLoad: false }))
  const changes = [{ count: 3 + design.step }, ...design.safer.map(settings => ({ settings }))]
  for (const change of changes) {
    const file = design.fileOf({ ...change, hasLoad: false })
    const { down, lost, stale } = figuresOf(subject, file)
    const what = JSON.stringify(change)
    if (lost > 2 * plain.lost + SLACK.writes)
      return finding(`${what} loses ${rounded(lost)} writes for ${rounded(plain.lost)}`, file)
    if (stale > 2 * plain.stale + 1) return finding(`${what} has ${stale} stale writes for ${plain.stale}`, file)
    const mayStall = change.settings?.acks !== undefined
    if (!mayStall && down > (4 / 3) * plain.down + SLACK.seconds)
      return finding(`${what} is down for ${rounded(down)} s in place of ${rounded(plain.down)} s`, file)
  }
  return []
}

/** Nothing goes wrong long after the fault, and its end starts no outage. */
export function systemRecovers(subject, design = drawDesign(subject.file.name)): string[] {
  const file = design.fileOf({ hasLoad: false })
  const [short, long] = [file, design.fileOf({ hasLoad: false, stretch: 2 })].map(one => figuresOf(subject, one))
  for (const figure of ['down', 'dual', 'lost'])
    if (long[figure] > 1.1 * short[figure] + 1)
      return finding(
        `twice the horizon raises ${figure} from ${rounded(short[figure])} to ${rounded(long[figure])}`,
        file,
      )
  if (design.endsAt === null || design.returns) return []
  const late = short.starts.filter(start => start >= design.endsAt)
  return late.length === 0 ? [] : finding(`${late.length} outages begin after the fault, one at ${late[0]} s`, file)
}

const MINUTE = 60

/** A time of the failover that adds downtime adds as many seconds of failed requests. */
export function settingsAct(subject, design = drawDesign(subject.file.name)): string[] | null {
  if (design.waits.length === 0) return null
  const plain = figuresOf(subject, design.fileOf(), FEW_TRIALS)
  for (const key of design.waits) {
    const file = design.fileOf({ settings: { [key]: design.settings[key] + MINUTE } })
    const slower = figuresOf(subject, file, FEW_TRIALS)
    const [down, failing] = [slower.down - plain.down, slower.failing - plain.failing]
    if (Math.abs(failing - down) > SLACK.seconds + 0.1 * Math.abs(down))
      return finding(
        `a minute more of ${key} adds ${rounded(down)} s of downtime, and ${rounded(failing)} s of failed requests`,
        file,
      )
  }
  return []
}
