import { appendFileSync } from 'node:fs'
import type { Reporter, TestModule, Vitest } from 'vitest/node'

/** Says how many tests only the whole set has. They are not `skipped`, which means that a program is missing, and fails CI. */
export default class LeftOutReporter implements Reporter {
  #pattern: RegExp | undefined

  onInit({ config }: Vitest): void {
    this.#pattern = config.testNamePattern
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const hasRun = modules.some(({ children }) =>
      [...children.allTests()].some(test => test.result().state !== 'skipped'),
    )
    // vitest itself passes a run that skips every test.
    if (this.#pattern !== undefined && !hasRun) {
      console.error(`No test matches ${this.#pattern}.`)
      process.exitCode = 1
    }
    const count = modules.reduce((sum, module) => sum + (module.meta().leftOut ?? 0), 0)
    if (count === 0) return
    const line = `${count} tests or rows of tables were left out. NINES_ALL=1 runs them too.`
    console.log(line)
    const summary = process.env['NINES_SUMMARY']
    if (summary) appendFileSync(summary, `${line}\n`)
  }
}
