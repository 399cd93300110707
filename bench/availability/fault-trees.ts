// `nines solve` beside SCRAM on every Open-PSA file of a folder. It needs the Debian packages `scram` and `time`.
import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { publish } from '../support/performance-page.js'
import { ENVIRONMENT } from '../support/process.js'

const RUNS = 3
/** A tree that takes more seconds is run once. */
const LONG = 10
const SCRAM = ['scram', '--bdd', '--probability', '1', '--limit-order', '1']

interface Run {
  readonly seconds: number
  readonly megabytes: number
  readonly output: string
}

function run(command: readonly string[]): Run {
  const { status, stdout, stderr, error } = spawnSync('/usr/bin/time', ['-f', '%U %S %M', ...command], {
    encoding: 'utf8',
    env: ENVIRONMENT,
  })
  if (status !== 0) throw new Error(`${command.join(' ')}: ${error?.message ?? stderr}`)
  const [user, system, kilobytes] = stderr.trim().split(/\s/).slice(-3).map(Number)
  return { seconds: user + system, megabytes: kilobytes / 1024, output: stdout }
}

const median = (runs: readonly Run[]): Run => [...runs].sort((a, b) => a.seconds - b.seconds)[runs.length >> 1]

function row(file: string): string[] {
  const [ours, theirs]: Run[][] = [[], []]
  do {
    ours.push(run(['node', 'dist/cli/main.js', 'solve', file]))
    if (/\d \S+ exact/.test(ours[0].output)) theirs.push(run([...SCRAM, file]))
  } while (ours.length < RUNS && [...ours, ...theirs].every(({ seconds }) => seconds < LONG))
  const { seconds, megabytes, output } = median(ours)
  const scram = theirs.length === 0 ? null : median(theirs)
  const found = Number(/probability +(\S+)/.exec(output)?.[1])
  const expected = scram && Number(/<sum-of-products [^>]*probability="([^"]+)"/.exec(scram.output)?.[1])
  // SCRAM prints six digits.
  if (expected !== null && !(Math.abs(found / expected - 1) < 1e-5))
    throw new Error(`${file}: ${found}, not ${expected}`)
  const cells = [
    basename(file, '.xml'),
    /([\d,]+) events?/.exec(output)?.[1] ?? '',
    scram === null ? (/\S+ to \S+/.exec(output)?.[0] ?? '') : found.toPrecision(6),
    megabytes.toFixed(0),
    seconds.toFixed(2),
    scram?.seconds.toFixed(2) ?? '',
    scram === null ? '' : (scram.seconds / seconds).toPrecision(2),
  ]
  console.log(cells.join('  '))
  return cells
}

const folder = process.argv[2]
if (folder === undefined) throw new Error('usage: npm run bench -- fault-trees FOLDER')
const files = readdirSync(folder).filter(name => name.endsWith('.xml'))
publish('fault-trees', [
  ['tree', 'events', 'probability', 'peak MB', 'seconds', 'SCRAM, seconds', 'times as fast'],
  ...files.sort().map(name => row(join(folder, name))),
])
