// Whole commands in turns with SimPy (Debian package `python3-simpy3`).
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { median, spread } from '../support/machine.js'
import { publish } from '../support/performance-page.js'
import { run } from '../support/process.js'

const RESULT = '.cache/bench/result.json'

export interface Side {
  readonly name: string
  readonly trials: number
  readonly measure: (trials: string) => { cpu: number; unavailability: number; memory?: number }
  /** It simulates another system than SimPy does. */
  readonly differs?: true
}

export const nines =
  (file: string): Side['measure'] =>
  trials => {
    const taken = run(['dist/cli/main.js', 'run', file, '--trials', trials, '--workers', '1', '-o', RESULT])
    const { services } = JSON.parse(readFileSync(RESULT, 'utf8'))
    return { ...taken, unavailability: services.find(({ id }: { id: string }) => id === 'shop').unavailability.value }
  }

export const peer =
  (...command: string[]): Side['measure'] =>
  trials => {
    const script = 'TIMEFORMAT="%U %S"; time "$@"'
    const { status, stdout, stderr } = spawnSync('bash', ['-c', script, '-', ...command, trials], { encoding: 'utf8' })
    if (status !== 0) throw new Error(stderr)
    const [user, system] = stderr.split(' ').map(Number)
    return { cpu: user + system, unavailability: Number(stdout) }
  }

/**
 * Measures all sides in turns, and publishes their table. The first is SimPy.
 *
 * @param expected the unavailability that all must find
 */
export function race(table: string, sides: readonly Side[], count: number, expected: number): void {
  const rounds = Array.from({ length: count }, () =>
    sides.map(({ name, trials, measure, differs }) => {
      const { cpu, unavailability, memory } = measure(`${trials}`)
      const agrees = differs || Math.abs(unavailability / expected - 1) < 0.05
      if (!agrees) throw new Error(`${name} does other work: ${unavailability}`)
      return { micros: (1e6 * cpu) / trials, memory }
    }),
  )
  const ratioOf = (i: number): string => {
    const ratios = rounds.map(round => round[0].micros / round[i].micros)
    return spread(ratios, median(ratios) < 5 ? 2 : 0)
  }
  publish(table, [
    ['program', 'trials', 'µs a trial', 'times as fast as SimPy', 'peak MB'],
    ...sides.map(({ name, trials, differs }, i) => [
      name,
      trials.toLocaleString('en'),
      median(rounds.map(round => round[i].micros)).toFixed(1),
      i === 0 || differs ? '' : ratioOf(i),
      rounds[0][i].memory === undefined ? '' : (median(rounds.map(round => round[i].memory ?? 0)) / 1e6).toFixed(0),
    ]),
  ])
}
