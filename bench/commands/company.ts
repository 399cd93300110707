// Whole commands on companies of three sizes, in turns with `nines run web-shop`.
import { writeFileSync } from 'node:fs'
import { median } from '../support/machine.js'
import { publish } from '../support/performance-page.js'
import { run } from '../support/process.js'
import { companySystem } from './company-system.js'

const ROUNDS = 3
const SIZES = [10, 100, 300]
const PAGE = '.cache/bench/company.html'

type Job = readonly [label: string, database: 'standby' | 'raft', command: string, flags: string]

const JOBS: readonly Job[] = [
  ['`nines solve`', 'standby', 'solve', ''],
  ['`nines run`', 'standby', 'run', '--workers 1'],
  ['`nines run`, with a web page', 'standby', 'run', `--workers 1 -o ${PAGE}`],
  ['`nines compare`, two variants', 'standby', 'compare', '--workers 1'],
  ['`nines run`, with Raft groups for the standbys', 'raft', 'run', '--workers 1'],
]

const secondsOf = (command: string): number => run(['dist/cli/main.js', ...command.trim().split(' ')]).cpu

function cell([, database, command, flags]: Job, size: number): string {
  const file = `.cache/bench/company-${size}-${database}.yaml`
  writeFileSync(file, companySystem(size, database))
  const rounds = Array.from({ length: ROUNDS }, () => ({
    unit: secondsOf('run web-shop --workers 1'),
    seconds: secondsOf(`${command} ${file} ${flags}`),
  }))
  const ratio = median(rounds.map(({ seconds, unit }) => seconds / unit))
  return `${median(rounds.map(({ seconds }) => seconds)).toFixed(1)} s, ${ratio.toFixed(ratio < 10 ? 1 : 0)} times`
}

publish('company', [
  ['command', ...SIZES.map(size => `${size} services`)],
  ...JOBS.map(job => [job[0], ...SIZES.map(size => cell(job, size))]),
])
