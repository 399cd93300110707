import { describe, expect, it } from 'vitest'
import * as lease from '../../docs/own-protocol/majority-lease.mjs'
import { adoptProtocol, readOwnProtocol } from '../../src/algorithms/protocols/index.js'
import type { RunResult } from '../../src/results/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { example } from '../support/checking.js'

/** Runs a scenario of docs/own-protocol with the protocol of the page. */
async function studied(file: string, edit = (text: string): string => text): Promise<RunResult> {
  const own = readOwnProtocol(lease, { digest: '', file: 'majority-lease.mjs', url: '' })
  if (typeof own === 'string') throw new Error(own)
  adoptProtocol(own)
  const { scenario, problems } = loadScenario(edit(example(file)), file)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return runStudy(scenario!, { workers: 1, file })
}

describe('docs/protocols/own.md', () => {
  it('compares the protocol with Raft, and gives it clients', async () => {
    const { verdict, services } = await studied('lease-beside-raft.yaml')
    expect(verdict).toBe('pass')
    const [own, raft] = services.map(({ failover }) => failover!.p50 / 1e6)
    expect(own).toBeGreaterThan(10)
    expect(own).toBeLessThan(12)
    expect(raft).toBeGreaterThan(1)
    expect(raft).toBeLessThan(2)
    expect((await studied('lease-clients.yaml')).verdict).toBe('pass')
  })

  it('hunts for two holders, and finds them where clocks are worse than the lease allows for', async () => {
    expect((await studied('lease-hunt.yaml')).services[0].dual).toBe(0)
    const drifting = await studied('lease-hunt.yaml', text => text.replace('drift: 500ppm', 'drift: 100000ppm'))
    expect(drifting.services[0].dual).toBeGreaterThan(0)
  })
})
