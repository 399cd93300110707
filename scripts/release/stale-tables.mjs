// Fails if the gate has left a measured table at an earlier version.
import { readFileSync } from 'node:fs'
import { measuredPages, stampOf, VERSION } from './stamp.mjs'

/** Two need other programs, and one takes longer than the gate may. They keep the version that was last measured. */
const BY_HAND = ['porcupine', 'part-speed', 'mutants'].map(name => `reports/measured/${name}.md`)

for (const page of measuredPages()) {
  const stamp = stampOf(readFileSync(page, 'utf8'))
  if (stamp === VERSION) continue
  console.log(`${page} is of version ${stamp}`)
  if (!BY_HAND.includes(page)) process.exitCode = 1
}
