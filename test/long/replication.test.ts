import { describe, expect, it } from 'vitest'
import { SeedTree, type Stream } from '../../src/base/random/index.js'
import { costly } from '../support/costly.js'
import { outcomeOf, replicated } from '../support/replicated.js'

const CASES = 12
const pick = <T>(stream: Stream, ...items: T[]): T => items[stream.below(items.length)]

/** Eight faults that overlap within five minutes, and are all over after eight. */
function faultsOf(stream: Stream, count: number): string[] {
  return Array.from({ length: 8 }, () => {
    const first = stream.below(count)
    const [a, b] = [first, (first + 1 + stream.below(count - 1)) % count].map(m => `db-${m + 1}`)
    const effect = pick(
      stream,
      ...[
        `crash: ${a}`,
        'crash-leader: db',
        `pause: ${a}`,
        `disk-stall: ${a}`,
        `stop-process: ${a}`,
        `partition: [${a}]`,
      ],
      ...[`partition: [[${a}], [${b}]]`, `one-way: { from: ${a}, to: ${b} }`],
    )
    return `at: ${stream.below(300_000)}ms, for: ${pick(stream, 2, 8, 40, 170)}s, ${effect}`
  })
}

function standbyOf(stream: Stream, stale: string): string {
  const choice = pick(stream, 'elect: order', 'elect: newest', 'elect: oldest', 'elect: random', 'failback: true')
  const manual = pick(stream, '', '', ', fails: 50%, manual: 30s')
  return `standby: { promotion: ${pick(stream, '0s', '3s..20s')}, resync: ${pick(stream, '0s', '1s..30s')}, stale: ${stale}, ${choice}${manual} }`
}

const RAFT = 'protocol: { raft: { election-timeout: 5s..10s, heartbeat: 2s } }'

function outcomesOf(count: number, keys: string, host: string) {
  const stream = new SeedTree('replication').stream(String(count), keys, host)
  return Array.from({ length: CASES }, () => {
    const settings = { count, horizon: '12m', host: host === 'raft' ? RAFT : standbyOf(stream, host) }
    const text = replicated(`lag: 0s..2s, ${keys}`, faultsOf(stream, count), settings)
    const outcome = outcomeOf(text)
    expect(outcome.summary.censored, `the service does not recover in\n${text}`).toBe(0)
    expect(outcome.lost, text).toBeLessThanOrEqual(outcome.acknowledged)
    return { ...outcome, text }
  })
}

describe('under random faults', () => {
  costly.each([
    [2, 'acks: 2', 'allow'],
    [3, 'acks: 2', 'allow'],
    [3, 'acks: 2, awaits: first', 'allow'],
    [5, 'acks: 2', 'refuse'],
    [2, 'acks: 2, fall-back: 10s', 'refuse'],
    [3, 'acks: all, fall-back: 30s..45s, min-acks: 2', 'refuse'],
    [3, 'acks: majority', 'raft'],
  ])('%i members with %s (%s) lose nothing, and recover', (count, keys, host) => {
    const outcomes = outcomesOf(count, keys, host)
    expect(outcomes.find(({ lost }) => lost > 0)?.text).toBeUndefined()
    expect(outcomes.flatMap(({ losses }) => losses).length).toBeGreaterThan(CASES / 2)
  })

  it.each([
    [2, 'acks: 1', 'refuse'],
    [3, 'acks: 1', 'allow'],
    [2, 'acks: 2, fall-back: 10s', 'allow'],
    [3, 'acks: all, fall-back: 10s', 'allow'],
    [3, 'acks: 1', 'raft'],
  ])('%i members with %s (%s) lose writes, and recover', (count, keys, host) => {
    expect(outcomesOf(count, keys, host).some(({ lost }) => lost > 0)).toBe(true)
  })
})

describe('skipped heartbeats', () => {
  costly('change no count of writes', () => {
    const stream = new SeedTree('replication').stream('fidelity')
    for (let k = 0; k < CASES; k++) {
      const keys = pick(stream, 'acks: 1', 'acks: 2', 'acks: 2, fall-back: 10s', 'acks: all, fall-back: 30s..45s')
      const host = standbyOf(stream, pick(stream, 'allow', 'refuse'))
      const text = replicated(`lag: 0s..2s, ${keys}`, faultsOf(stream, 3), { count: 3, horizon: '12m', host })
      const [skipped, full] = ['', 'full'].map(fidelity => outcomeOf(text, { fidelity }))
      for (const field of ['acknowledged', 'lost', 'downtime', 'fallenBack'] as const)
        expect(skipped[field], `${field} of\n${text}`).toBeCloseTo(full[field], 0)
    }
  })
})

describe('centuries of a pair', () => {
  const node = 'mtbf: 4/y, mttr: { constant: 30m }'
  const yearsOf = (keys: string) => outcomeOf(replicated(keys, [], { node, horizon: '250y' }))
  /** Three standard deviations of a count. */
  const errorOf = (count: number) => 3 / Math.sqrt(count)

  costly('lose rate × lag at each of four failovers a year', () => {
    const { losses } = yearsOf('lag: { exponential: 500ms }')
    // A stale member takes over about once in 1,000 years, and loses minutes.
    const usual = losses.filter(({ window }) => window < 20e6)
    expect(losses.length - usual.length).toBeLessThan(5)
    expect(Math.abs(usual.length / 1000 - 1)).toBeLessThan(errorOf(1000))
    expect(Math.abs(usual.reduce((sum, { writes }) => sum + writes, 0) / usual.length / 50 - 1)).toBeLessThan(
      errorOf(1000),
    )
  })

  costly('are down for every repair of either member with acks: 2', () => {
    const { downtime, lost } = yearsOf('acks: 2')
    expect(lost).toBe(0)
    expect(Math.abs(downtime / (2000 * 1800) - 1)).toBeLessThan(errorOf(2000))
  })

  costly('are asynchronous for those repairs with a fall-back', () => {
    const { asynchronous, fallBacks, downtime } = yearsOf('acks: 2, fall-back: 10s')
    expect(Math.abs(fallBacks / 2000 - 1)).toBeLessThan(errorOf(2000))
    // A crash of the replica costs the fall-back, and one of the primary 4.5 s of detection and the promotion.
    expect((downtime + asynchronous) / fallBacks / 1800).toBeCloseTo(1, 2)
    expect(Math.abs(downtime / (1000 * 10 + 1000 * 24.5) - 1)).toBeLessThan(0.2)
  })
})
