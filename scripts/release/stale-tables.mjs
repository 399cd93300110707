// Fails if the gate has left a measured table at an earlier version.
import { readFileSync } from 'node:fs'
import { measuredPages, stampOf, VERSION } from './stamp.mjs'

/** One needs another program, and one takes longer than the gate may. They keep the version that was last measured. */
const BY_HAND = ['reports/measured/porcupine.md', 'reports/measured/mutants.md']

for (const page of measuredPages()) {
  const stamp = stampOf(readFileSync(page, 'utf8'))
  if (stamp === VERSION) continue
  console.log(`${page} is of version ${stamp}`)
  if (!BY_HAND.includes(page)) process.exitCode = 1
}
