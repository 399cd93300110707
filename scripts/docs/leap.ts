import assert from 'node:assert/strict'
import { formatDuration } from '../../src/base/units/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import type { TraceRecord } from '../../src/simulate/kernel/index.js'
import { traceTrial } from '../../src/simulate/study/index.js'
import { fenced, withBlocks } from './blocks.js'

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

/** From the first crash of a leader to the third skip after it. */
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
      lines.push(
        `${' '.repeat(17)}~ skips ${(by / HEARTBEAT).toLocaleString('en')} heartbeat rounds, ${formatDuration(by)}`,
      )
      if (++leaps === 3) break
    }
    const words = said(record)
    const at = Math.round((record.time - from) / 1000).toLocaleString('en')
    if (words !== null) lines.push(`${at.padStart(12)} ms  ${words}`)
  }
  return lines.join('\n')
}

export function leapPage(page: string): Promise<string> {
  const text = timeline(/```yaml\n([\s\S]*?)```/.exec(page.slice(page.indexOf('## Skipping')))![1])
  assert.match(text, /starts an election/)
  return withBlocks(page, { timeline: () => fenced('text', text) })
}
