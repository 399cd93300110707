import { describe, expect, it } from 'vitest'
import { displayWidth } from '../../../src/base/diagnostics/index.js'
import { traceOutage, traceWindow } from '../../../src/simulate/study/index.js'
import { isCommandLine } from '../../support/command-lines.js'
import { fake, nines } from './fake-environment.js'
import { transcript } from './transcript.js'

const three = `version: 1
name: three
horizon: 40d
trials: 200
nodes: { db: { count: 3, mtbf: 30d, mttr: 20m, disk: { sync: 1ms } } }
network: { default: { latency: 0.3ms..0.8ms } }
services: { store: { on: db, protocol: { raft: {} } } }
faults:
  kill: { at: 10s, for: 5s, crash-leader: store }
  split: { at: 20s, for: 2s, partition: [[db-1], [db-2, db-3]] }
`

const files = { 'three.yaml': three, 'seven.yaml': three.replace('count: 3', 'count: 7') }
const experiments = { traceOutage, traceWindow }

it('nines trace shows the operations of a trial without an outage', async () => {
  const drain = `version: 1
name: drain
horizon: 1h
nodes: { worker: { count: 3 } }
kubernetes: { deployments: { web: { on: worker, replicas: 3, start: 20s } } }
services: { shop: { on: web } }
operations: { upgrade: { at: 10m, drain-nodes: { nodes: worker, at-once: 1, down: 5m } } }
`
  const on = fake({ files: { 'drain.yaml': drain }, experiments })
  expect(await nines('trace drain.yaml --trial 1', on)).toBe(0)
  expect(on.out() + on.err()).toContain('trial 1 has no outage; it is shown from the start of upgrade')
  expect(on.out()).toMatch(/600\.0+ +worker-1 is cordoned[\s\S]*worker-3 is uncordoned/)
})

describe('nines trace --from --to', () => {
  it('prints what it printed when it was last read', async () => {
    const { recorded, actual } = await transcript('trace-window', files, experiments)
    expect(actual).toBe(recorded)
  })

  it.each(['three', 'seven'])('stays within 80 columns, in ASCII where nothing else can be shown: %s', async name => {
    for (const env of [{}, { LANG: 'C' }] as Record<string, string>[]) {
      const on = fake({ files, experiments, env })
      expect(await nines(`trace ${name}.yaml --from 19s --to 24s`, on)).toBe(0)
      const lines = on.out().split('\n')
      expect(lines.filter(line => displayWidth(line) > 80 && !isCommandLine(line))).toEqual([])
      // biome-ignore lint/suspicious/noControlCharactersInRegex: all of ASCII
      if ('LANG' in env) expect(on.out()).toMatch(/^[\u0000-\u007f]*$/)
    }
  })

  it('takes a beginning within the warm-up', async () => {
    const on = fake({ files, experiments })
    expect(await nines('trace three.yaml --from=-1s --to=-500ms --format json', on)).toBe(0)
    expect(JSON.parse(on.out())).toMatchObject({ from: -1_000_000, told: -500_000 })
    expect(await nines('trace three.yaml --from=-1h --to 1s', fake({ files, experiments }))).toBe(2)
  })

  it('writes one JSON document, and to the file named', async () => {
    const on = fake({ files, experiments })
    expect(await nines('trace three.yaml --from 10s --to 11s --format json -o seen.json', on)).toBe(0)
    expect(on.out()).toBe('')
    expect(JSON.parse(on.files.get('seen.json')!)).toMatchObject({
      format: 'nines.space-time/1',
      from: 10_000_000,
      told: 11_000_000,
    })
  })
})
