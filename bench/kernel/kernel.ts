// The kernel beside std::priority_queue in C++. See models.ts for what runs.
import { spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { median, onOneCore, spread } from '../support/machine.js'
import { markdownTable } from '../support/markdown-table.js'
import { publish } from '../support/performance-page.js'
import { FIGURES, type Figure, type Round } from './figures.js'
import { memory, operations } from './operations.js'
import { makeTables, writeTables } from './tables.js'

const WORK = '.cache/bench'
const TABLES = `${WORK}/increments.bin`
const CPP = `${WORK}/queue`
/** V8 compiles each process differently. A process counts with the median of its rounds. */
const PROCESSES = 5

function measure(name: string): Round[] {
  const script = new URL('figure.js', import.meta.url).pathname
  const child = spawnSync(...onOneCore([script, name, TABLES, CPP]), { encoding: 'utf8' })
  if (child.status !== 0) throw new Error(`${name}: ${child.stderr}`)
  return JSON.parse(child.stdout) as Round[]
}

function row({ name }: Figure): string[] {
  const processes = Array.from({ length: PROCESSES }, () => measure(name))
  const medians = (of: keyof Round): number[] => processes.map(rounds => median(rounds.map(round => round[of])))
  return [name, (median(medians('pace')) / 1e6).toFixed(1), spread(medians('ratio'))]
}

mkdirSync(WORK, { recursive: true })
writeTables(TABLES, makeTables())
if (spawnSync('g++', ['-std=c++17', '-O3', 'bench/kernel/queue.cpp', '-o', CPP]).status !== 0) throw new Error('no g++')

publish('kernel', [['model', 'million events a second', 'times as fast as C++'], ...FIGURES.map(row)])
console.log(`${markdownTable([['memory', 'bytes'], ...memory()])}\n`)
console.log(markdownTable([['operation', 'median time'], ...(await operations())]))
