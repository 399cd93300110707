import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { describe, expect, it, onTestFinished } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import type { TraceRecord } from '../../src/simulate/kernel/index.js'
import { traceTrial } from '../../src/simulate/study/index.js'
import { costly } from '../support/costly.js'
import { pinnedNames } from '../support/pinned.js'
import { ROOT } from '../support/sources.js'

const page = readFileSync(new URL('../../docs/reference/results.md', import.meta.url), 'utf8')

describe('docs/reference/results.md', () => {
  const isValid = new Ajv2020({ strict: false }).compile(
    JSON.parse(readFileSync(join(ROOT, 'results.schema.json'), 'utf8')),
  )

  it('has a schema that the pinned results fit, and a damaged one does not', () => {
    const results = pinnedNames.map(name => JSON.parse(readFileSync(join(ROOT, `test/pinned/${name}.json`), 'utf8')))
    expect(results.filter(result => !isValid(result)).map(({ name }) => name)).toEqual([])
    expect(isValid({ ...results[0], verdict: 'maybe' })).toBe(false)
  })

  costly.each([
    'run single-server --dry-run',
    'solve web-shop --cut-sets 2',
    'compare releases',
    'compare single-server --what-matters',
    'check mutants --mutant raft-fig8-old-term-commit --no-cost --story story.yaml',
    'trace raft-three-or-five --trial 78',
    'trace raft-three-or-five --from 1s --to 2s',
  ])('has a schema that `nines %s` fits', line => {
    const cwd = mkdtempSync(join(tmpdir(), 'nines-results-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    const args = [join(ROOT, 'dist/cli/main.js'), ...line.split(' '), '--format', 'json']
    const { stdout } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 })
    expect(
      isValid(JSON.parse(stdout)),
      JSON.stringify(isValid.errors?.filter(({ instancePath }) => instancePath !== '')),
    ).toBe(true)
  })

  it('lists the records of a trace with their fields', () => {
    const listed = new Map(
      [...page.matchAll(/^\| `([\w-]+)`(?:, `([\w-]+)`)? \| (?:`story`|`detail`) \|([^|]*)\|/gm)].flatMap(
        ([, one, other, fields]) => [one, other].filter(Boolean).map((what): [string, string] => [what, fields]),
      ),
    )
    const text = `
version: 1
name: traced
horizon: 2m
nodes: { db: { count: 3, mtbf: 30s, repair: { detect: 1s, repair: 4s } } }
network: { default: { loss: 5% } }
services:
  store: { on: db, protocol: { raft: {} } }
  pair: { on: [db-1, db-2], standby: { heartbeat: 100ms, detector: { timeout: 500ms } } }
detectors: { watch: { on: db, heartbeat: 100ms, timeout: 500ms } }
workload: { clients: { to: store, arrivals: { poisson: 1/s } } }
faults: { cut: { at: 60s, partition: [db-1], for: 5s }, rest: { at: 80s, pause: db-2, for: 1s } }
operations: [{ at: 70s, service: store, snapshot: true }]
`
    const { scenario, problems } = loadScenario(text, 'traced.yaml')
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
    const seen = new Map<string, Set<string>>()
    traceTrial(scenario!, { trial: 1 }, ({ what, fields }: TraceRecord) => {
      const known = seen.get(what) ?? new Set()
      seen.set(what, known)
      for (const field of Object.keys(fields)) known.add(field)
    })
    for (const [what, fields] of seen) {
      // A protocol notes facts in words of its own, each with one value.
      if (fields.has('value')) continue
      expect(listed.has(what), what).toBe(true)
      for (const field of fields) expect(listed.get(what), `${what}: ${field}`).toContain(`\`${field}\``)
    }
    expect([...listed.keys()].filter(what => !seen.has(what))).toEqual([])
  })
})
