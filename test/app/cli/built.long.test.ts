import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { costly } from '../../support/costly.js'

const main = fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url))
let dir = ''

beforeAll(() => {
  expect(existsSync(main), 'the program is not built: npm run build').toBe(true)
  dir = mkdtempSync(join(tmpdir(), 'nines-'))
  // A pair that heartbeats: long enough to be interrupted, cheap enough to be left.
  const nodes = 'nodes: { db: { count: 2, mtbf: 1h, mttr: 1m } }'
  const services = 'services: { ledger: { on: db, standby: { heartbeat: 100ms, detector: { timeout: 1s } } } }'
  const long = `version: 1\nname: slow\nhorizon: 10d\ntrials: 100000\n${nodes}\n${services}\n`
  writeFileSync(join(dir, 'long.yaml'), long)
  const one = 'version: 1\nname: one\nhorizon: 10y\ntrials: 20\nnodes: { web: { mtbf: 60d, mttr: 10m } }\n'
  const expect99 = 'services: { site: { on: web } }\nexpect: [ availability(site) >= 99% ]\n'
  writeFileSync(join(dir, 'one.yaml'), one + expect99)
})

afterAll(() => rmSync(dir, { recursive: true, force: true }))

function nines(args: string[], options: { cwd?: string; env?: Record<string, string> } = {}) {
  return spawnSync(process.execPath, [main, ...args], { cwd: dir, encoding: 'utf8', ...options })
}

describe('the built program', () => {
  it('calculates', () => {
    const { stdout, status } = nines(['calc', '99.99%'])
    expect(status).toBe(0)
    // 0.0001 of 365 days is 52.56 minutes.
    expect(stdout).toMatch(/year.*52m 34s/)
  })

  /** The files that a command loads. */
  const loadedBy = (args: string[]): string[] => {
    const folder = join(dir, 'loaded')
    rmSync(folder, { recursive: true, force: true })
    nines(args, { env: { ...process.env, NODE_V8_COVERAGE: folder } as Record<string, string> })
    const [file] = readdirSync(folder)
    const { result } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as { result: { url: string }[] }
    return result.map(({ url }) => url)
  }

  /** The folders of the source whose code a command loads: the bundle names the file that each part comes from. */
  const foldersFor = (args: string[]): string[] => {
    const files = loadedBy(args).filter(url => url.includes('/dist/'))
    const parts = files.flatMap(url => [
      ...readFileSync(fileURLToPath(url), 'utf8').matchAll(
        /^\/\/ src\/((?:results|scenario)(?=\/)|[a-z]+\/[a-z]+)\//gm,
      ),
    ])
    return [...new Set(parts.map(([, folder]) => folder))].sort()
  }

  costly('loads what a command needs and no more', () => {
    const calculating = foldersFor(['calc', '99.95%'])
    expect(calculating).toContain('base/units')
    for (const folder of ['scenario', 'algorithms/protocols', 'simulate/cluster', 'simulate/study'])
      expect(calculating).not.toContain(folder)
    const validating = foldersFor(['validate', 'one.yaml'])
    expect(validating).toContain('scenario')
    expect(validating).not.toContain('simulate/cluster')
  })

  costly('judges a history without loading the scenario language or a protocol', () => {
    writeFileSync(
      join(dir, 'one.edn'),
      '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil}\n',
    )
    const judging = foldersFor(['check', 'one.edn'])
    expect(judging).toContain('check/histories')
    for (const folder of ['scenario', 'algorithms/protocols']) expect(judging).not.toContain(folder)
  })

  costly('loads the CSV library with the first CSV file', () => {
    writeFileSync(join(dir, 'repairs.csv'), 'minutes\n5\n')
    const nodes = 'nodes: { web: { mtbf: 60d, mttr: { empirical: { csv: repairs.csv, unit: m } } } }\n'
    writeFileSync(join(dir, 'measured.yaml'), `version: 1\nname: measured\nhorizon: 10y\n${nodes}`)
    const isLibrary = (url: string) => url.includes('/papaparse/')
    expect(loadedBy(['validate', 'one.yaml']).filter(isLibrary)).toEqual([])
    expect(loadedBy(['validate', 'measured.yaml']).filter(isLibrary)).toHaveLength(1)
  })

  it.skipIf(!existsSync('/dev/full'))('says so when its results cannot be written, without a stack trace', () => {
    const full = openSync('/dev/full', 'w')
    const { stderr, status } = spawnSync(process.execPath, [main, 'run', 'one.yaml'], {
      cwd: dir,
      encoding: 'utf8',
      stdio: ['ignore', full, 'pipe'],
    })
    expect(stderr).toBe('error: cannot write the results: no space left on the device\n')
    expect(status).toBe(2)
  })

  costly('runs a study to the same bytes on one thread and on two', () => {
    const one = nines(['run', 'one.yaml', '--format', 'json', '--workers', '1'])
    const two = nines(['run', 'one.yaml', '--format', 'json', '--workers', '2'])
    expect(one.stderr).toBe('')
    expect(one.status).toBe(0)
    expect(two.stdout).toBe(one.stdout)
    expect(JSON.parse(one.stdout).verdict).toBe('pass')
  })

  costly('writes the file named, and the trace', () => {
    expect(nines(['run', 'one.yaml', '-o', 'out.xml', '--format', 'junit', '--trace', 'trace.ndjson']).status).toBe(0)
    expect(readFileSync(join(dir, 'out.xml'), 'utf8')).toContain('<testcase')
    const lines = readFileSync(join(dir, 'trace.ndjson'), 'utf8').trimEnd().split('\n')
    expect(lines.length).toBeGreaterThan(10)
    for (const line of lines) JSON.parse(line)
  })

  costly.each(['SIGINT', 'SIGTERM'] as const)('ends at %s while it writes a trace', async signal => {
    const args = ['run', 'long.yaml', '--fidelity', 'full', '--trace', `${signal}.ndjson`]
    const child = spawn(process.execPath, [main, ...args], { cwd: dir })
    const ended = new Promise(resolve => child.on('close', (_, by) => resolve(by)))
    await expect.poll(() => readdirSync(dir), { timeout: 20_000 }).toContain(`${signal}.ndjson`)
    child.kill(signal)
    expect(await ended).toBe(signal)
  })

  costly('cannot read a directory, nor write into nowhere', () => {
    expect(nines(['run', '.'])).toMatchObject({ status: 2, stderr: 'error: cannot read `.`: it is a directory\n' })
    expect(nines(['run', 'one.yaml', '-o', 'no/where.txt'])).toMatchObject({
      status: 2,
      stderr: 'error: cannot write `no/where.txt`: no such file or directory\n',
    })
  })

  costly('survives a reader that leaves', () => {
    const script = `"$0" "$1" run one.yaml --format json | head -c 10; echo " \${PIPESTATUS[0]}"`
    const run = spawnSync('bash', ['-c', script, process.execPath, main], { cwd: dir, encoding: 'utf8' })
    expect(run.stdout).toMatch(/^\{\n {2}"forma 0\n$/)
    expect(run.stderr).toBe('')
  })

  costly('at Ctrl-C prints what is known, marked incomplete, and exits 130', async () => {
    let out = ''
    let code: number | null = null
    // A signal that comes while the program is still loading ends it: on a busy machine it is given more time.
    for (let wait = 1500; code === null && wait < 30_000; wait *= 2) {
      const child = spawn(process.execPath, [main, 'run', 'long.yaml', '--workers', '1'], { cwd: dir })
      child.stdout.on('data', chunk => {
        out += chunk
      })
      setTimeout(() => child.kill('SIGINT'), wait)
      code = await new Promise<number | null>(resolve => child.on('close', resolve))
    }
    expect(code).toBe(130)
    expect(out).toMatch(/INCOMPLETE: interrupted after [\d,]+ of 100,000 trials/)
  })
})
