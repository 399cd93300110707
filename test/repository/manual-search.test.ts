import { join } from 'node:path'
import { expect, it } from 'vitest'
import { realFiles } from '../../src/app/cli/files.js'
import { main } from '../../src/app/cli/program.js'
import { fake } from '../app/cli/fake-environment.js'
import { ROOT } from '../support/sources.js'

async function explain(word: string) {
  const { environment, out } = fake()
  const status = await main(['explain', word], { ...environment, home: ROOT, files: realFiles() })
  return { status, stdout: out() }
}

it.each([
  ['sla', 'model/providers.md'],
  ['on-call', 'model/on-call.md'],
  ['night', 'model/on-call.md'],
  ['deploy', 'model/releases.md'],
  ['postgres', 'systems/postgresql.md'],
  ['redis', 'systems/redis.md'],
  ['backup', 'model/durability.md'],
  ['backup server', 'model/balancers.md'],
  ['ttl', 'limits.md'],
  ['raid', 'model/durability.md'],
  ['hedge', 'model/calls.md'],
  ['gRPC', 'model/balancers.md'],
  ['keep-alive', 'model/balancers.md'],
  ['maximum connection age', 'model/balancers.md'],
  ['witness', 'limits.md'],
  ['N+1', 'model/services.md'],
  ['circuit breaker', 'model/fallbacks.md'],
])('`nines explain %s` leads to %s', async (word, page) => {
  expect(await explain(word)).toMatchObject({ status: 0, stdout: expect.stringContaining(join(ROOT, 'docs', page)) })
})

it.each(['horizn', '(.*[', '\\-é"'])('`nines explain %s` finds nothing', async word => {
  expect((await explain(word)).status).toBe(2)
})
