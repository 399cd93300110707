import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../support/sources.js'

const explain = (word: string) =>
  spawnSync(process.execPath, [join(ROOT, 'dist/cli/main.js'), 'explain', word], { encoding: 'utf8' })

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
])('`nines explain %s` leads to %s', (word, page) => {
  expect(explain(word)).toMatchObject({ status: 0, stdout: expect.stringContaining(join(ROOT, 'docs', page)) })
})

it.each(['horizn', '(.*[', '\\-é"'])('`nines explain %s` finds nothing', word => {
  expect(explain(word).status).toBe(2)
})
