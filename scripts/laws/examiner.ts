/** What `scripts/laws.mjs` needs of the tests. As its child process, this file examines the scenarios that it is sent. */
import { effortFor, examine } from '../../test/support/whole-language/examine.js'
import { generate } from '../../test/support/whole-language/generate.js'

export { LAWS, NO_INTERNAL_ERROR } from '../../test/support/whole-language/examine.js'
export { textOf } from '../../test/support/whole-language/subject.js'
export { generate }

process.on('message', async ({ seed, number }) => {
  const before = process.cpuUsage()
  const report = await examine(generate(seed, number), effortFor(number))
  const { user, system } = process.cpuUsage(before)
  process.send({ ...report, seconds: (user + system) / 1e6 })
})
