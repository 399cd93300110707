// The three decisions on requests, at two sizes, in turns with `nines run web-shop`.
import { writeFileSync } from 'node:fs'
import { median } from '../support/machine.js'
import { publish } from '../support/performance-page.js'
import { run } from '../support/process.js'

const ROUNDS = 3
const SIZES = [2, 8]
const FOLDER = '.cache/bench'

const YEARS = ['horizon: 30d', 'faults: { merge: { mtbf: 10d, for: 10m, slow: w1, factor: 10, hits: 1 } }']
const MINUTE = ['horizon: 1m', 'faults: { crash: { at: 20s, for: 30s, crash: w0-1 } }']

/** A front end that calls all other services in turn. Each has two members behind a health check. */
function writeShop(name: string, size: number, lines: readonly string[], target: string, interval = '2s'): string {
  const ids = Array.from({ length: size }, (_, s) => s)
  const calls = ids.slice(1).map(s => `{ to: s${s}, service: { exponential: 20ms }, timeout: 1s }`)
  const balancer = `balancer: { health-check: { haproxy: { inter: ${interval} }, connect-only: false } }`
  const own = (s: number): string =>
    s === 0 ? `concurrency: ${8 * size}, calls: [${calls.join(', ')}]` : 'concurrency: 4'
  const text = [
    ...['version: 1', 'name: Shop', ...lines, 'nodes:'],
    ...ids.map(s => `  w${s}: { count: 2, mtbf: 30d, mttr: 10m }`),
    'services:',
    ...ids.map(s => `  s${s}: { on: w${s}, queue: 100, ${balancer}, ${own(s)} }`),
    'workload: { users: { to: s0, arrivals: 50/s, service: { exponential: 5ms }, timeout: 5s } }',
    `expect: ['request-availability(users) >= ${target}']`,
  ]
  const file = `${FOLDER}/${name}-${size}.yaml`
  writeFileSync(file, `${text.join('\n')}\n`)
  return file
}

const secondsOf = (args: readonly string[]): number => run(['dist/cli/main.js', ...args, '--workers', '1']).cpu

/** Each writes its files, and returns its arguments. */
const JOBS: Readonly<Record<string, (size: number) => string[]>> = {
  'a harmless change against a baseline'(size) {
    const baseline = `${FOLDER}/baseline-${size}.json`
    secondsOf(['compare', writeShop('before', size, YEARS, '99.9%'), '--save-baseline', baseline])
    const limit = 'difference(request-availability(users)) >= -0.01%'
    return ['compare', writeShop('after', size, YEARS, '99.9%', '1500ms'), '--baseline', baseline, '--expect', limit]
  },
  'a missed target, with confirmed advice': size => ['run', writeShop('missed', size, YEARS, '99.99%')],
  'the load limit': size => [
    ...['compare', writeShop('limit', size, MINUTE, '85%')],
    ...['--vary', 'workload.users.arrivals=50/s..600/s'],
  ],
}

function cell(args: readonly string[]): string {
  const rounds = Array.from({ length: ROUNDS }, () => ({ unit: secondsOf(['run', 'web-shop']), own: secondsOf(args) }))
  const ratio = median(rounds.map(({ own, unit }) => own / unit))
  return `${median(rounds.map(({ own }) => own)).toFixed(1)} s, ${ratio.toFixed(0)} times`
}

publish('decisions', [
  ['job', ...SIZES.map(size => `${size} services`)],
  ...Object.entries(JOBS).map(([name, prepare]) => [name, ...SIZES.map(size => cell(prepare(size)))]),
])
