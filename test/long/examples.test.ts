import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { compareFiles } from '../../src/index.js'
import { renderCompareMarkdown, renderMarkdown, renderSolveMarkdown } from '../../src/results/report/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { costly, everyNth } from '../support/costly.js'
import { exampleNames, exampleText } from '../support/pinned.js'
import { ROOT } from '../support/sources.js'
import { examples, resultFileOf, usualExamples } from './support/examples.js'

function nines(line: string, code = 0): string {
  const { status, stdout } = spawnSync(process.execPath, ['dist/cli/main.js', ...line.split(' ')], {
    cwd: ROOT,
    encoding: 'utf8',
  })
  expect(status, line).toBe(code)
  return stdout
}
const json = (line: string) => JSON.parse(nines(`${line} --format json`))

/** The variant that the answer of each comparison names first. */
const ANSWERS = {
  'active-standby': 'after-10s',
  autoscaling: 'scales-from-eight',
  balancers: 'least-connections',
  'cache-collapse': 'larger-database',
  'careful-rollout': 'probe-and-pre-stop',
  'cassandra-ring': '12-in-fixed-groups',
  'cheapest-way': 'spare-and-standby',
  'consistent-hashing': 'maglev',
  consul: 'multiplier-1',
  'detect-or-repair': 'faster-repair',
  'disaster-recovery': 'pilot-light',
  'false-alarms': 'careful',
  'fell-back': 'refuses-stale',
  fencing: 'fenced',
  'flexible-paxos': 'elect-4-commit-3',
  'grpc-scale-out': 'age-of-10s',
  'haproxy-or-nginx': 'haproxy-queue',
  'hot-warm-or-cold': 'hot',
  'kafka-unclean-election': 'clean',
  'one-region-or-two': 'active-active',
  'one-replica-or-a-majority': 'majority',
  'one-technician-or-two': 'one-on-call',
  'patch-night': 'switchover',
  'rack-power': 'three-racks',
  'raft-broken-links': 'both-options',
  'raft-election-timeouts': '150-200ms',
  'raft-three-or-five': 'five',
  'redis-cluster': 'timeout-5s',
  releases: 'hourly-with-canary',
  'replaced-member': 'removed',
  'retry-storm': 'budget',
  'sentinel-stale-replica': 'min-replicas',
  sidecars: 'one-least-connections',
  'slow-node': 'ejection',
  'sticky-sessions': 'not-sticky',
  'synchronous-or-not': 'any-of-two',
  'third-zone-cost': 'three-zones',
  'three-continents': 'three-regions',
  'three-copies-or-17-of-20': 'coded',
  'two-primaries': 'both-acknowledge',
  'two-zones-or-three': 'three-zones',
  'vsr-without-disks': 'three-on-disk',
  'which-alert-pages': 'burn-rate',
  'worker-queue': 'more-workers',
  'zonal-volume': 'three-pods',
  'zookeeper-sync-limit': 'short-ticks',
}

function firstVariantIn(answer: string, name: string): string | undefined {
  const variants = [
    ...exampleText(name)
      .split(/^variants:$/m)[1]
      .matchAll(/^ {2}(\w[\w-]*):/gm),
  ].map(([, id]) => id)
  return answer.split(/[\s,:;]+/).find(word => variants.includes(word))
}

it('every example is listed, with the command that answers it', () => {
  expect(examples.map(({ name }) => name).sort()).toEqual(exampleNames)
  expect(examples.flatMap(({ name, command }) => (command === 'compare' ? name : [])).sort()).toEqual(
    Object.keys(ANSWERS),
  )
})

const RENDERERS = { run: renderMarkdown, compare: renderCompareMarkdown, solve: renderSolveMarkdown }

// At full size, `-u` writes the reports again.
costly.each(usualExamples())('$name has its report', async ({ name, command }) => {
  const report = RENDERERS[command](JSON.parse(readFileSync(resultFileOf(name), 'utf8')))
  await expect(report).toMatchFileSnapshot(`../../reports/examples/${name}.md`)
})

it.each(everyNth(22, Object.entries(ANSWERS)))('the answer of %s is %s with another seed too', (name, variant) => {
  expect(firstVariantIn(nines(`compare ${name} --seed 1 -q`), name)).toBe(variant)
})

it.each(everyNth(22, Object.keys(ANSWERS)))('%s meets its targets as it is written, and names its comparison', name => {
  expect(nines(`run ${name}`)).toMatch(new RegExp(`^PASS[^]*To compare its \\d variants:\\s+nines compare ${name}\\n`))
})

costly('one zone is the cheapest where downtime is cheap', () => {
  expect(json('compare third-zone-cost --by cost --vary costs.per-outage-hour=500').best).toMatch(/^one-zone/)
})

costly('separate runs cannot decide between detection and repair', async () => {
  const file = 'scenarios/detect-or-repair.yaml'
  const result = await compareFiles([file], { workers: 1 })
  expect(result).toEqual(json(`compare ${file}`))
  const runs = await Promise.all(
    result.variants.map(({ text }) => runStudy(loadScenario(text, file).scenario!, { workers: 1, file })),
  )
  const [best, next] = runs.map(({ services }) => services[0].unavailability)
  expect(best.high).toBeGreaterThan(next.low)
})
