// Writes the HTML reports of all shipped scenarios, or of the named ones: node scripts/html-reports.mjs [FOLDER [NAME...]]
// Runs are drawn from the results in reports/, which test/long/reports.test.ts keeps current.
import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const [folder = '.cache/reports', ...names] = process.argv.slice(2)

const namesIn = path => readdirSync(path).flatMap(file => (file.endsWith('.yaml') ? file.slice(0, -5) : []))

function write(name, args, expected = 0) {
  if (names.length > 0 && !names.includes(name)) return
  const file = join(folder, `${name}.html`)
  const { status, stderr } = spawnSync(process.execPath, ['dist/cli/main.js', ...args, '-o', file], {
    encoding: 'utf8',
  })
  if (status !== expected || /^note: no simulator/m.test(stderr))
    throw new Error(`${name}: exit code ${status}\n${stderr}`)
  console.log(file)
}

mkdirSync(folder, { recursive: true })
for (const name of namesIn('scenarios')) write(name, ['report', `reports/${name}.json`])
for (const name of namesIn('scenarios/compare')) {
  const [, command] = /^# {3}nines (.*)$/m.exec(readFileSync(`scenarios/compare/${name}.yaml`, 'utf8'))
  write(name, command.split(' '))
}
const bug = ['--mutant', 'raft-heartbeat-commit-unmatched', '--story', join(folder, 'mutants.story.yaml')]
write('mutants', ['check', 'mutants', ...bug, '--no-cost', '--format', 'html'], 1)
