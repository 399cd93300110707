import { expect, it } from 'vitest'
import { paxosLockMutants } from '../../src/algorithms/protocols/mutants/single-paxos.js'
import { runPaxosSchedule } from '../algorithms/protocols/support/paxos-schedule.js'
import { primaryBackupMutants } from '../algorithms/protocols/support/primary-backup-mutants.js'
import { runPrimaryBackupSchedule } from '../algorithms/protocols/support/primary-backup-schedule.js'
import { figure2Mutants, runSchedule } from '../algorithms/protocols/support/raft-schedule.js'
import { sized } from '../support/effort.js'
import { commandOf, writeMeasuredPage } from '../support/measured-page.js'

const schedules = sized(400, 10_000)
const MOST_SEEDS = 20_000
/** Below full size, the search for this rare mutant starts at the first schedule that shows it. */
const starts = sized<Record<string, number>>({ 'Raft: raft-fig8-old-term-commit': 17_454 }, {})
const rows: string[] = []

/** Runs a faithful protocol through many schedules: nothing may break, and every one must end well. */
function sweep(name: string, run: (seed: string) => { broken: string | null; well: boolean }): void {
  let bad = 0
  for (let n = 0; n < schedules; n++) {
    const { broken, well } = run(`hunt/${n}`)
    if (broken !== null || !well) bad += 1
  }
  rows.push(`| ${name} | ${schedules} | ${bad === 0 ? 'none' : bad} |`)
  expect(bad).toBe(0)
}

/** How many schedules a broken protocol survives. */
function survival(name: string, bad: (seed: string) => string | null): void {
  let what: string | null = null
  let n = starts[name] ?? 0
  while (what === null && n < MOST_SEEDS) what = bad(`hunt/${n++}`)
  rows.push(`| ${name} | ${n} | ${what ?? 'unnoticed'} |`)
  expect(what).not.toBeNull()
}

it('holds the faithful protocols, and finds every mutant', () => {
  sweep('Raft', seed => {
    const { broken, converged } = runSchedule(seed)
    return { broken, well: converged }
  })
  sweep('Paxos lock', seed => {
    const { broken, settled } = runPaxosSchedule(seed)
    return { broken, well: settled }
  })
  for (const quiet of [true, false]) {
    sweep(`primary-backup, ${quiet ? 'crashes only' : 'hostile network'}`, seed => {
      const { broken, settled } = runPrimaryBackupSchedule(seed, quiet)
      return { broken, well: settled }
    })
  }
  for (const mutant of figure2Mutants) survival(`Raft: ${mutant.name}`, seed => runSchedule(seed, mutant).broken)
  for (const { id, protocol } of paxosLockMutants)
    survival(`Paxos: ${id}`, seed => runPaxosSchedule(seed, protocol).broken)
  for (const mutant of primaryBackupMutants) {
    survival(`primary-backup: ${mutant.name}`, seed => {
      for (const quiet of [true, false]) {
        const { broken, settled } = runPrimaryBackupSchedule(seed, quiet, mutant)
        if (broken !== null || !settled) return broken ?? 'does not settle'
      }
      return null
    })
  }
  const lines = [
    '# Protocols under random schedules',
    '',
    `Made by ${commandOf('protocols-hunt')}: small seeded histories of crashes, partitions, losses, duplicates, overtaking and slow disks. The property
tests in \`test/support\` check them. Correct protocols must have no violation, and must recover when the faults end. Mutants, which have one rule broken
on purpose, must be detected.`,
    '',
    '| protocol | schedules | violation |',
    '|---|---|---|',
    ...rows,
    '',
  ]
  writeMeasuredPage('protocol-schedules', lines.join('\n'))
})
