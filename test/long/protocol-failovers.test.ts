import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { normalQuantile } from '../../src/base/numerics/index.js'
import { poissonRateInterval } from '../../src/base/statistics/index.js'
import { HOUR } from '../../src/base/units/index.js'
import { sized } from '../support/effort.js'
import { commandOf, measuredPage } from '../support/measured-page.js'
import {
  type FailoverRow,
  failoverCells,
  failoverHead,
  failovers,
  type LossRow,
  lossCells,
  losses,
  lossHead,
  ran,
} from '../support/protocol-pages.js'

/** All rows together go wrong once in a thousand choices of seeds. */
const alpha = 0.001 / 38
const critical = normalQuantile(1 - alpha / 2)
/** Below full size, one trial takes the place of the file's trials. */
const horizon = sized(3 * HOUR, undefined)

const page = measuredPage(
  'Failovers by protocol setting',
  `Made by ${commandOf('protocol-failovers')}. Means have 95% intervals. The page of each protocol explains the count.`,
)
afterAll(() => page.write('protocol-failovers'))

const sourceOf = (protocol: string, name: string): string =>
  `From [${name}.yaml](../../docs/protocols/${name}.yaml). See [the page of the protocol](../../docs/protocols/${protocol}.md).`

function expectMeanAsCounted({ service, mean, low, high, counted }: FailoverRow): void {
  const error = (high - low) / 2 / normalQuantile(0.975)
  expect(Math.abs(mean - counted!) / error, service).toBeLessThan(critical)
}

describe.each(['raft', 'paxos', 'zab', 'vsr'])('failovers of %s', protocol => {
  const name = `${protocol}-failover`
  const duels = ({ service }: FailoverRow): boolean => service === 'eager-lock'
  let rows: FailoverRow[]

  beforeAll(async () => {
    const run = await ran(name, horizon)
    page.table(name, sourceOf(protocol, name), failoverHead, failoverCells(run))
    rows = failovers(run).filter(({ counted }) => counted !== null)
  })

  it('take as long as counted', () => {
    expect(rows.length).toBeGreaterThan(5)
    for (const row of rows.filter(row => !duels(row))) expectMeanAsCounted(row)
  })

  // A known miss: the count omits duels of proposers.
  if (protocol === 'paxos')
    it('take 2 % longer than counted with short back-offs', () => {
      expect(rows.filter(duels)).toHaveLength(1)
      for (const row of rows.filter(duels)) expectMeanAsCounted({ ...row, counted: 1.02 * row.counted! })
    })
})

describe('lost heartbeats', () => {
  const areFrequent = ({ counted, heartbeat, measured }: LossRow): boolean => counted! * heartbeat > 0.01 * measured
  let rows: LossRow[]

  beforeAll(async () => {
    const run = await ran('raft-loss', horizon)
    page.table('raft-loss', sourceOf('raft', 'raft-loss'), lossHead, lossCells(run))
    rows = losses(run).filter(({ counted }) => counted !== null)
  })

  function expectElectionsAsCounted({ service, elections, counted }: LossRow): void {
    const { low, high } = poissonRateInterval(elections, 1, 1 - alpha)
    expect(low, service).toBeLessThan(counted!)
    expect(high, service).toBeGreaterThan(counted!)
  }

  it('cause as many elections as counted', () => {
    const rare = rows.filter(row => !areFrequent(row))
    expect(rare).toHaveLength(3)
    rare.forEach(expectElectionsAsCounted)
  })

  // A known miss: the count omits that an election resets all timers.
  it('cause 4 % fewer frequent elections than counted', () => {
    expect(rows.filter(areFrequent)).toHaveLength(1)
    for (const row of rows.filter(areFrequent)) expectElectionsAsCounted({ ...row, counted: 0.96 * row.counted! })
  })
})
