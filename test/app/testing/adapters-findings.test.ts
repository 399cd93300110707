import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { CheckFailure, type CheckProtocolOptions, checkProtocol } from '../../../src/app/api/testing.js'
import { FULL_SIZE } from '../../support/effort.js'
import { ROOT } from '../../support/sources.js'

const reports = join(ROOT, 'reports/foreign-code')
const folder = mkdtempSync(join(tmpdir(), 'nines-findings-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** The broken property with its message, or `pass`. */
async function verdict(name: string, options: CheckProtocolOptions<unknown, unknown>): Promise<string> {
  const module = await import(join(ROOT, `docs/adapters/${name}.mjs`))
  try {
    return checkProtocol(module, { ...options, story: join(folder, 'story.yaml') }).verdict
  } catch (error) {
    if (!(error instanceof CheckFailure)) throw error
    const { property, message } = error.result.counterexample!
    return `${property}: ${message}`
  }
}

const scenarioOf = (name: string, settings: string): string =>
  readFileSync(join(ROOT, `docs/adapters/${name}.yaml`), 'utf8').replace(
    `${name} }`,
    `${name}, settings: { ${settings} } }`,
  )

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
  const quick = stories.filter(([, story]) => story === 'stale-read' || story === 'forgotten-vote')

  it.each(FULL_SIZE ? [...stories] : quick)('has a story that breaks %s: %s', async (name, story, broken) => {
    expect(await verdict(name, { scenario: join(reports, `${name}-${story}.story.yaml`) })).toMatch(broken)
  })

  it('has no other stories', () => {
    expect(readdirSync(reports).filter(file => file.endsWith('.yaml'))).toHaveLength(stories.length)
  })

  it.runIf(FULL_SIZE).each(['coaty-raft', 'liferaft'])('shows what %s does without an adapter', name => {
    const printed = execFileSync(process.execPath, ['--no-deprecation', join(reports, `${name}-alone.cjs`)])
    expect(readFileSync(join(reports, 'README.md'), 'utf8')).toContain(`$ node ${name}-alone.cjs\n${printed}\`\`\``)
  })
})

describe.runIf(FULL_SIZE)('a search through an adapter', () => {
  const budget = { runs: 100 }

  it('finds messages that are sent before the sync, and nothing without that bug', async () => {
    const search = (bug: string) =>
      verdict('coaty-raft', { scenario: scenarioOf('coaty-raft', `bug: ${bug}, follower-reads: false`), budget })
    expect(await search('send-before-sync')).not.toBe('pass')
    expect(await search('none')).toBe('pass')
  })

  it('finds two leaders in liferaft with crashes, and none without them', async () => {
    const options = { scenario: scenarioOf('liferaft', 'commands: none'), properties: ['one-leader'], budget }
    expect(await verdict('liferaft', { ...options, faults: ['partition', 'crash'] })).toMatch(/^one-leader/)
    expect(await verdict('liferaft', { ...options, faults: ['partition'] })).toBe('pass')
  })
})
