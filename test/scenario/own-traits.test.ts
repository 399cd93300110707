import { beforeAll, describe, expect, it } from 'vitest'
import * as lease from '../../docs/own-protocol/majority-lease.mjs'
import { adoptProtocol, readOwnProtocol } from '../../src/algorithms/protocols/index.js'
import { plain } from '../../src/base/diagnostics/index.js'
import { describeService, firstQuorums, loadScenario, mayLead, roundOf } from '../../src/scenario/index.js'

const source = { digest: '', file: 'x.mjs', url: '' }
const withTraits = (traits: unknown) => readOwnProtocol({ ...lease, traits }, source)

/** Members 0 and 1 alone vote, and 1 never leads. */
const traits = {
  round: 'reign',
  quorums: () => ({ elect: { kind: 'majority', of: [0, 1] }, commit: { kind: 'majority', of: [0, 1] } }),
  mayLead: (_: unknown, member: number) => member !== 1,
  waits: () => [7_000_000],
  orders: { snapshot: { kind: 'save' } },
}

const load = (order: string) =>
  loadScenario(
    `version: 1
name: x
horizon: 1d
nodes: { n: { count: 3 } }
services: { s: { on: n, protocol: { own: { name: majority-lease } } } }
operations: { o: { at: 1h, service: s, ${order} } }
`,
    'x.yaml',
  )

describe("the traits of a user's module", () => {
  beforeAll(() => {
    const own = withTraits(traits)
    if (typeof own === 'string') throw new Error(own)
    adoptProtocol(own)
  })

  it('are asked for quorums, leaders, names and the warm-up, as those of built-in protocols are', () => {
    const { scenario } = load('snapshot: true')
    const [service] = scenario!.services
    expect(describeService(service).kind).toBe('majority-lease of 3')
    expect(roundOf(service)).toBe('reign')
    expect(firstQuorums(service)?.commit).toEqual({ kind: 'majority', of: [0, 1] })
    expect([0, 1, 2].filter(member => mayLead(service, member))).toEqual([0, 2])
    // Ten times the longest wait.
    expect(scenario!.warmup).toBe(70_000_000)
  })

  it('say which orders are supported', () => {
    const { problems } = load('members: [n-1]')
    expect(problems.map(({ code }) => code)).toEqual(['S219'])
    expect(plain(problems[0].message)).toContain('`members`')
  })

  it.each([
    [1, '`traits` must be an object'],
    [{ round: 1 }, 'trait `round` must be a string'],
    [{ quorums: 'majority' }, 'trait `quorums` must be a function'],
    [{ leader: true }, /^there is no trait `leader`; did you mean `hasLeader`/],
    [{ colour: true }, /^there is no trait `colour`; there are round, hasLeader, /],
  ])('%j are refused', (wrong, told) => {
    expect(withTraits(wrong)).toEqual(typeof told === 'string' ? told : expect.stringMatching(told))
  })
})
