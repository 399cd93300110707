// Runs the steps of the gate, and remembers which have passed.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const minutes = seconds =>
  `${Math.floor(Math.round(seconds) / 60)}m ${String(Math.round(seconds) % 60).padStart(2, '0')}s`

/** The fingerprint and the seconds of each step that has passed. A pass with other code counts for nothing. */
export function passedSteps(folder, fingerprint) {
  const file = join(folder, 'steps.json')
  const saved = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}
  return Object.fromEntries(Object.entries(saved).filter(([, one]) => one.fingerprint === fingerprint))
}

async function passes({ command }, logFile, env) {
  const log = openSync(logFile, 'w')
  const child = spawn('bash', ['-euo', 'pipefail', '-c', command], { env, stdio: ['ignore', log, log] })
  const [code] = await once(child, 'exit')
  closeSync(log)
  return code === 0
}

/**
 * Runs the stages in order, and returns the names of the steps that failed. A stage runs `lanes` of its steps at a
 * time. It goes on after a failure, so that one pass finds all of them, but `isNeeded` ends the gate there.
 */
export async function runStages(stages, { folder, fingerprint, env = process.env, print = console.log }) {
  mkdirSync(folder, { recursive: true })
  const passed = passedSteps(folder, fingerprint)
  const total = stages.flatMap(stage => stage.steps).length
  const failed = []
  let ended = 0

  async function run(step) {
    if (step.name in passed && !step.isAlwaysRun)
      return print(`[${++ended}/${total}] ${step.name} passed earlier, in ${minutes(passed[step.name].seconds)}`)
    print(`        ${step.name} begins`)
    const [start, logFile] = [performance.now(), join(folder, `${step.name}.log`)]
    const hasPassed = await passes(step, logFile, env)
    const taken = (performance.now() - start) / 1000
    if (hasPassed) passed[step.name] = { fingerprint, seconds: taken }
    else failed.push(step.name)
    // An interruption must not leave half a file.
    writeFileSync(join(folder, 'steps.new'), JSON.stringify(passed))
    renameSync(join(folder, 'steps.new'), join(folder, 'steps.json'))
    const outcome = hasPassed ? `passed in ${minutes(taken)}` : `FAILED after ${minutes(taken)}; see ${logFile}`
    print(`[${++ended}/${total}] ${step.name} ${outcome}`)
  }

  for (const { steps, lanes = 1, isNeeded = false } of stages) {
    const waiting = [...steps]
    const lane = async () => {
      while (waiting.length > 0) await run(waiting.shift())
    }
    await Promise.all(Array.from({ length: lanes }, lane))
    if (isNeeded && failed.length > 0) break
  }
  return failed
}
