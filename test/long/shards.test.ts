import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, expect, it } from 'vitest'
import { SeedTree } from '../../src/base/random/index.js'
import { folder } from '../support/comparing.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { pinnedNames, pinnedText } from '../support/pinned.js'
import { ROOT } from '../support/sources.js'

const cwd = mkdtempSync(join(tmpdir(), 'nines-shards-'))
afterAll(() => rmSync(cwd, { recursive: true }))
const argsOf = (line: string) => [join(ROOT, 'dist/cli/main.js'), ...line.split(' ')]

function nines(line: string) {
  const { status, stdout, stderr } = spawnSync(process.execPath, argsOf(line), {
    cwd,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  expect([0, 1, 3], stderr).toContain(status)
  return { status, stdout }
}

writeFileSync(
  join(cwd, 'sampled.yaml'),
  `version: 1
name: Sampled
horizon: 30d
traffic: sampled
nodes: { web: { count: 2, mtbf: 10d, mttr: 1h } }
services: { shop: { on: web } }
workload: { users: { to: shop, arrivals: { poisson: 50/s } } }
expect: [request-availability(users) >= 99%]`,
)

it.each(['run shop.yaml', 'compare shop.yaml --vary db.count=3,5'])(
  '%s merges from 1 to 20 shards in any order',
  async command => {
    const { nines } = folder({ 'shop.yaml': pinnedText('web-shop') })
    const whole = await nines(`${command} --trials 37 --format json`)
    const order = new SeedTree(command).stream()
    expect(whole.err).toBe('')
    for (const of of sized([1, 3, 20], [1, 2, 3, 4, 7, 12, 19, 20])) {
      const parts: string[] = []
      for (let i = 1; i <= of; i++) {
        await nines(`${command} --trials 37 --shard ${i}/${of} -o ${i}.json`)
        parts.splice(order.below(i), 0, `${i}.json`)
      }
      expect(await nines(`merge ${parts.join(' ')} --format json`)).toEqual(whole)
    }
  },
)

costly.each([
  ...sized(
    ['careful-rollout'],
    pinnedNames.filter((_, i) => i % 4 === 0),
  ).map(name => `run ${name} --trials 2`),
  'run sampled.yaml --trials 3',
  `run ${sized('single-server', 'lock-service')} --trials 3 --time-only --seed other`,
  'compare sampled.yaml --vary workload.users.retries=0,1 --trials 3',
  ...sized([], ['compare which-balancer --trials 20']),
])('%s merges from two processes', command => {
  for (const i of [1, 2]) nines(`${command} --shard ${i}/2 -o part-${i}.json --workers 1`)
  expect(nines('merge part-2.json part-1.json --format json')).toEqual(nines(`${command} --format json --workers 2`))
})

costly.each([
  `run web-shop --trials ${sized(200, 1000)}`,
  ...sized([], ['run single-server --precision 0.5%']),
  `compare web-shop --vary db.count=3,5 --vary web.boot=89s,90s --simulate --max-trials ${sized(40, 300)}`,
])('%s resumes to the same bytes after kill -9 at random points', async command => {
  const log = join(cwd, 'log')
  const size = () => statSync(log, { throwIfNoEntry: false })?.size ?? 0
  const line = `${command} --format json --resume log --workers 2`
  rmSync(log, { force: true })
  nines(line)
  const random = new SeedTree(command).stream()
  const points = Array.from({ length: sized(2, 6) }, () => 0.8 * size() * random.unit()).sort((a, b) => a - b)
  rmSync(log)
  for (const point of points) {
    const child = spawn(process.execPath, argsOf(line), { cwd, stdio: 'ignore' })
    const ended = once(child, 'exit')
    while (size() < point && child.exitCode === null) await sleep(1)
    child.kill('SIGKILL')
    await ended
  }
  expect(size()).toBeGreaterThanOrEqual(points.at(-1)!)
  expect(nines(line)).toEqual(nines(`${command} --format json --workers 1`))
})
