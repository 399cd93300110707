// A copy of the checkout with mutants behind switches: builds it, and runs its tests.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { withSwitches } from './plant.mjs'

const COPY = resolve('.cache/mutants')
const [plan, log, report] = ['mutants.json', 'mutants.log', 'report.json'].map(name => join(COPY, name))

export function buildCopy(files, mutants) {
  rmSync(COPY, { recursive: true, force: true })
  for (const file of files) cpSync(file, join(COPY, file))
  symlinkSync(resolve('node_modules'), join(COPY, 'node_modules'))
  for (const file of new Set(mutants.map(mutant => mutant.file))) {
    const own = mutants.filter(mutant => mutant.file === file)
    writeFileSync(join(COPY, file), withSwitches(readFileSync(file, 'utf8'), own, { plan, log }))
  }
  execFileSync(process.execPath, ['scripts/build.mjs', '--modules'], { cwd: COPY, stdio: 'inherit' })
}

/** Each process gets `seconds` of processor time, which a busy machine does not use up as it does wall time. */
async function runVitest(args, seconds) {
  const vitest = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', ...args]
  const child = spawn('sh', ['-c', `ulimit -t ${seconds} && exec "$@"`, 'sh', ...vitest], {
    cwd: COPY,
    stdio: 'ignore',
    detached: true,
  })
  // A mutant can leave a server or a loop behind, so the whole process group is ended.
  const endGroup = () => {
    try {
      process.kill(-child.pid, 'SIGKILL')
    } catch (error) {
      if (error.code !== 'ESRCH') throw error
    }
  }
  process.once('exit', endGroup)
  await once(child, 'exit')
  process.off('exit', endGroup)
  endGroup()
}

/**
 * Runs test files (all, if none is named) with the mutants `on`.
 * Returns for each file that started the ids of the mutants that it `reached`, its `seconds`, and its `failure` if any.
 */
export async function runTests(files, on, { seconds, bail }) {
  writeFileSync(plan, JSON.stringify({ files, on: on.map(({ id }) => id) }))
  writeFileSync(log, '')
  rmSync(report, { force: true })
  const options = ['--config=scripts/mutants/vitest.config.mjs', '--reporter=json', `--outputFile=${report}`]
  await runVitest([...options, `--bail=${bail ? 1 : 0}`, ...files], Math.ceil(seconds))
  if (!existsSync(report)) throw new Error(`vitest wrote no report for ${files.join(' ') || 'the tests'} in ${COPY}`)
  return outcomes()
}

function outcomes() {
  const started = []
  for (const line of readFileSync(log, 'utf8').split('\n').filter(Boolean)) {
    const { file, reached, seconds } = JSON.parse(line)
    if (file !== undefined) started.push({ file, reached: new Set() })
    else if (reached !== undefined) started.at(-1)?.reached.add(reached)
    else started.at(-1).seconds = seconds
  }
  const { testResults } = JSON.parse(readFileSync(report, 'utf8'))
  return started.map(outcome => {
    const result = testResults.find(({ name }) => name === join(COPY, outcome.file))
    return { seconds: 0, ...outcome, failure: failureOf(result, outcome.seconds !== undefined) }
  })
}

function failureOf(result, hasEnded) {
  const failed = result?.assertionResults.find(({ status }) => status === 'failed')
  if (result?.status === 'failed') return (failed?.failureMessages[0] ?? result.message).split('\n')[0]
  // A file whose tests are all skipped runs no hook, and so logs no end.
  const isSkipped = result?.assertionResults.length > 0 && result.assertionResults.every(t => t.status === 'skipped')
  return hasEnded || isSkipped ? undefined : 'did not end: out of processor time or memory, or after another failure'
}
