import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { costly } from '../../support/costly.js'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const PACKAGE = 'test/app/testing/foreign-raft'
const NODE_PATH = join(ROOT, PACKAGE, 'node_modules')

const reports = join(ROOT, 'reports/foreign-code')
const folder = mkdtempSync(join(tmpdir(), 'nines-findings-'))
afterAll(() => rmSync(folder, { recursive: true }))

beforeEach(({ skip }) => {
  if (existsSync(NODE_PATH)) return
  const message = `the Raft packages are not installed: npm ci --prefix ${PACKAGE}`
  if (process.env.CI) throw new Error(message)
  skip(message)
})

/** Node reads `NODE_PATH` only when it starts, so each case is a process. */
const node = (...args: string[]) =>
  spawnSync(process.execPath, args, { cwd: folder, env: { ...process.env, NODE_PATH }, encoding: 'utf8' })

/** The broken property with its message, or `pass`. */
function verdict(name: string, scenario: string, ...options: string[]): string {
  const protocol = ['--protocol', join(ROOT, `docs/adapters/${name}.mjs`)]
  const fixed = ['--workers', '1', '--no-cost', '--format', 'json']
  const { stdout, stderr } = node(join(ROOT, 'dist/cli/main.js'), 'check', scenario, ...protocol, ...fixed, ...options)
  expect(stdout, stderr).not.toBe('')
  const { verdict, counterexample } = JSON.parse(stdout)
  return counterexample ? `${counterexample.property}: ${counterexample.message}` : verdict
}

/** The verdict of 100 runs of the adapter's scenario with other settings. */
function search(name: string, settings: string, ...options: string[]): string {
  const text = readFileSync(join(ROOT, `docs/adapters/${name}.yaml`), 'utf8')
  const file = join(folder, `${name}.yaml`)
  writeFileSync(file, text.replace(`${name} }`, `${name}, settings: { ${settings} } }`))
  return verdict(name, file, '--runs', '100', ...options)
}

const stories = [
  ['coaty-raft', 'forget-vote', /^durability/],
  ['coaty-raft', 'read-states', /^contract.*RangeError/],
  ['coaty-raft', 'send-before-sync', /^agreement/],
  ['coaty-raft', 'stale-read', /^linearizable/],
  ['liferaft', 'duplicate-vote', /^one-leader/],
  ['liferaft', 'forgotten-vote', /^one-leader/],
  ['liferaft', 'same-index', /^durability/],
  ['liferaft', 'stale-candidate', /^durability/],
] as const

describe('the report on foreign code', () => {
  costly.each(stories)('has a story that breaks %s: %s', (name, story, broken) => {
    expect(verdict(name, join(reports, `${name}-${story}.story.yaml`))).toMatch(broken)
  })

  it('has no other stories', () => {
    expect(readdirSync(reports).filter(file => file.endsWith('.yaml'))).toHaveLength(stories.length)
  })

  it.each(['coaty-raft', 'liferaft'])('shows what %s does without an adapter', name => {
    const { stdout: printed } = node('--no-deprecation', join(reports, `${name}-alone.cjs`))
    expect(readFileSync(join(reports, 'README.md'), 'utf8')).toContain(`$ node ${name}-alone.cjs\n${printed}\`\`\``)
  })
})

describe('a search through an adapter', () => {
  costly('finds messages that are sent before the sync, and nothing without that bug', () => {
    expect(search('coaty-raft', 'bug: send-before-sync, follower-reads: false')).toMatch(/^agreement/)
    expect(search('coaty-raft', 'bug: none, follower-reads: false')).toBe('pass')
  })

  costly('finds two leaders in liferaft with crashes, and none without them', () => {
    const under = (faults: string) =>
      search('liferaft', 'commands: none', '--properties', 'one-leader', '--faults', faults)
    expect(under('partition,crash')).toMatch(/^one-leader/)
    expect(under('partition')).toBe('pass')
  })
})
