import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { type HaproxyCheckConfig, haproxyCheck } from '../../../src/algorithms/balancers/index.js'

interface Late {
  readonly config: HaproxyCheckConfig
  /** Checks that were never answered: when each began, and for how long it waited, in ms. */
  readonly checks: readonly { readonly at: number; readonly waited: number }[]
  /** When the checks of the other servers came. */
  readonly others: readonly (readonly number[])[]
}

/** What a busy machine adds, in ms; and by how much it may turn round two timers that go off together. */
const noise = 40
const swap = 5

/** Which checks ended when they should, if the resolver woke at `phase` ms of each second. */
function agreeing({ config, checks, others }: Late, phase: number): boolean[] {
  return checks.map(({ at, waited }) =>
    [-swap, 0, swap].some(shift => {
      const began = at + shift - phase
      const due = others.map(times => ((times.find(time => time > at - swap) ?? at + 1e6) - phase) * 1000)
      const ours = haproxyCheck.silence?.(config, began * 1000, due) ?? Number.NaN
      return Math.abs(ours / 1000 - waited) < noise
    }),
  )
}

// Made by test/real/checks-late-record.mjs. The first check comes while HAProxy still starts.
describe('a check that is not answered, with a short `timeout check`', () => {
  const file = new URL('../../real/recordings/haproxy-checks-late.json', import.meta.url)
  const { version, recordings } = JSON.parse(readFileSync(file, 'utf8')) as { version: string; recordings: Late[] }

  it.each(recordings)(`ends when it ended under ${version}: $config, others: $others.length`, recording => {
    const later = { ...recording, checks: recording.checks.slice(1) }
    const counts = Array.from({ length: 100 }, (_, i) => agreeing(later, 10 * i).filter(Boolean).length)
    expect(Math.max(...counts)).toBe(later.checks.length)
  })
})
