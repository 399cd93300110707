import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { cpus } from 'node:os'
import type { Done, Job } from './leap-jobs.js'

const JOB = new URL('leap-job.js', import.meta.url).pathname

/** Ratios differ between processors, so every page names its own. */
export const machine = `${cpus().length} × ${cpus()[0].model.trim()}, Node ${process.versions.node}`

/** Of what a process did, and how much of the machine others took meanwhile (0 where that cannot be known). */
export interface Measured extends Done {
  readonly others: number
}

/** Does a job in a process of its own, so that it starts with nothing compiled, as on the command line. */
export function measure(job: Job, script = JOB): Measured {
  return withOthers(() => {
    const child = spawnSync(process.execPath, [script, JSON.stringify(job)], { encoding: 'utf8' })
    if (child.status !== 0) throw new Error(`${JSON.stringify(job)}: ${child.stderr}`)
    return JSON.parse(child.stdout) as Done
  })
}

/** Runs a process that reports its seconds of CPU, and adds the share of the machine that others took meanwhile. */
export function withOthers<T extends Pick<Done, 'process'>>(work: () => T): T & Pick<Measured, 'others'> {
  const before = busy()
  const start = process.hrtime.bigint()
  const done = work()
  const wall = Number(process.hrtime.bigint() - start) / 1e9
  return { ...done, others: Math.max(0, (busy() - before - done.process) / (wall * cpus().length)) }
}

/**
 * The command and arguments that keep a program and its children on one core, where `taskset` can. Virtual cores differ in
 * speed from moment to moment, so both sides of a ratio must use the same.
 */
export function onOneCore(args: readonly string[], command = process.execPath): [string, string[]] {
  const canPin = spawnSync('taskset', ['-c', '0', 'true']).status === 0
  return canPin ? ['taskset', ['-c', '0', command, ...args]] : [command, [...args]]
}

/** Seconds of CPU that all of the machine has spent so far. */
function busy(): number {
  try {
    const [user, nice, system, , , irq, softirq] = readFileSync('/proc/stat', 'utf8')
      .split('\n')[0]
      .split(/\s+/)
      .slice(1)
      .map(Number)
    return (user + nice + system + irq + softirq) / 100
  } catch {
    return 0
  }
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((x, y) => x - y)
  return sorted[Math.floor(sorted.length / 2)]
}

/** The median, with the minimum and maximum in brackets. */
export const spread = (values: readonly number[], digits = 2): string =>
  `${median(values).toFixed(digits)} [${Math.min(...values).toFixed(digits)} ${Math.max(...values).toFixed(digits)}]`
