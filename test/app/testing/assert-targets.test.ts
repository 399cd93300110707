import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { assertTargets, TargetFailure } from '../../../src/app/testing/index.js'

const folder = mkdtempSync(join(tmpdir(), 'nines-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** A server that is down one hour in a thousand has 99.9%. */
function outcomeOf(targets: string, node = 'mtbf: 999h, mttr: 1h') {
  const file = join(folder, 'shop.yaml')
  const system = `nodes: { web: { ${node} } }\nservices: { shop: { on: web } }`
  writeFileSync(file, `version: 1\nname: x\nhorizon: 1y\n${system}\nexpect: [${targets}]\n`)
  return assertTargets(file, { workers: 1, trials: 20 }).catch(error => error)
}

it('returns the result if all targets are met', async () => {
  expect(await outcomeOf('availability(shop) >= 99.5%')).toMatchObject({ verdict: 'pass', trials: { done: 20 } })
})

it.each([
  ['missed', 'availability(shop) >= 99.99%', /FAIL[\s\S]*99\.99%.* 99\.90[\s\S]*web crashes/],
  ['undecided', '"outage-length(shop, p50) <= 41m 35s"', /UNKNOWN[\s\S]*inconclusive/],
  ['absent', '', /no target/],
])('throws the report if a target is %s', async (_, targets, report) => {
  const error = await outcomeOf(targets)
  expect(error).toBeInstanceOf(TargetFailure)
  expect(error.message).toMatch(report)
})

it('throws the diagnostics of a wrong file', async () => {
  expect((await outcomeOf('', 'mtfb: 999h, mttr: 1h')).message).toMatch(/unknown key `mtfb`[\s\S]*shop\.yaml:4/)
})
