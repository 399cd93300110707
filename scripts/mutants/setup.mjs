// Runs before each test file: marks its start and its end in the log, with the processor time between them.
import { appendFileSync } from 'node:fs'
import { relative } from 'node:path'
import { afterAll, expect } from 'vitest'

const log = `${process.cwd()}/mutants.log`
const start = process.cpuUsage()
appendFileSync(log, `${JSON.stringify({ file: relative('.', expect.getState().testPath) })}\n`)
// Test files share a process, and each has to log what it reaches.
if (globalThis.mutants !== undefined) globalThis.mutants.reached = []

afterAll(() => {
  const { user, system } = process.cpuUsage(start)
  appendFileSync(log, `${JSON.stringify({ seconds: (user + system) / 1e6 })}\n`)
})
