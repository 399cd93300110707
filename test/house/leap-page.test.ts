import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { formatDuration } from '../../src/base/units/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import type { TraceRecord } from '../../src/simulate/kernel/index.js'
import { traceTrial } from '../../src/simulate/study/index.js'

const page = new URL('../../docs/leap.md', import.meta.url)
const HEARTBEAT = 100_000

/** What a record says in the timeline; null for those that it leaves out. */
function said({ source, what, fields }: TraceRecord): string | null {
  const value = JSON.parse(String(fields['value'] ?? 'null'))
  if (what === 'stopped') return `${source} crashes`
  if (what === 'started') return `${source} is repaired and runs again`
  if (what === 'election-started') return `${source} starts an election`
  if (what === 'serving') return `${source} serves in term ${value}`
  if (what === 'leader' && value >= 0) return `${source} follows n-${value + 1}`
  if (what === 'down' || what === 'up') return `${source} is ${what}`
  return null
}

/** From the first crash of a leader to the third leap after it. */
function timeline(text: string): string {
  const records: TraceRecord[] = []
  traceTrial(loadScenario(text, 'page.yaml').scenario!, { trial: 1 }, record => records.push(record))
  const down = records.findIndex(({ what, time }) => what === 'down' && time > 1e9)
  const from = records[down].time
  const lines: string[] = []
  let leaps = 0
  for (const record of records.slice(records.findIndex(({ time }) => time === from))) {
    const by = Number(record.fields['by'])
    if (record.what === 'leap') {
      lines.push(`${' '.repeat(17)}~ leap over ${(by / HEARTBEAT).toLocaleString('en')} rounds, ${formatDuration(by)}`)
      if (++leaps === 3) break
    }
    const words = said(record)
    const at = Math.round((record.time - from) / 1000).toLocaleString('en')
    if (words !== null) lines.push(`${at.padStart(12)} ms  ${words}`)
  }
  return `\`\`\`text\n${lines.join('\n')}\n\`\`\``
}

it('docs/leap.md shows what is simulated of its scenario (UPDATE=1 rewrites it)', () => {
  const text = readFileSync(page, 'utf8')
  const scenario = /```yaml\n([\s\S]*?)```/.exec(text)![1]
  const block = `<!-- made: timeline -->\n\n${timeline(scenario)}\n\n<!-- end -->`
  const made = text.replace(/<!-- made: timeline -->[\s\S]*?<!-- end -->/, () => block)
  if (process.env['UPDATE'] === '1') writeFileSync(page, made)
  expect(readFileSync(page, 'utf8')).toBe(made)
  expect(block).toContain('starts an election')
})
