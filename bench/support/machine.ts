import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { cpus } from 'node:os'

/** Ratios differ between processors, so every page names its machine. */
export const machine = `${cpus().length} × ${cpus()[0].model.trim()}, Node ${process.versions.node}`

/**
 * The command and arguments that keep a program and its children on one core, where `taskset` can. Virtual cores differ in
 * speed from moment to moment, so both sides of a ratio must use the same.
 */
export function onOneCore(args: readonly string[], command = process.execPath): [string, string[]] {
  const canPin = spawnSync('taskset', ['-c', '0', 'true']).status === 0
  return canPin ? ['taskset', ['-c', '0', command, ...args]] : [command, [...args]]
}

/** Seconds of CPU that all of the machine has spent so far. */
export function busySeconds(): number {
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
