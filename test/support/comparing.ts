import { main } from '../../src/app/cli/program.js'
import { SeedTree } from '../../src/base/random/index.js'
import { nextLook, pooledRatio } from '../../src/base/statistics/decisions/index.js'
import { Evidence } from '../../src/simulate/compare/evidence.js'
import { isDropped, leaderOf } from '../../src/simulate/compare/ranking.js'
import * as experiments from '../../src/simulate/study/index.js'
import { type FakeOptions, fake } from '../app/cli/fake-environment.js'
import { splitWords } from './command-lines.js'

/** One server, whose unavailability is mttr / (mtbf + mttr). */
export const server = (more = '', node = 'mtbf: 30d, mttr: 1h') => `version: 1
name: One server
horizon: 1y
start: steady
trials: 30
nodes: { web: { ${node} } }
services: { shop: { on: web } }
${more}
`

/** One outage of a day in 50 years (28.8 minutes a year) against five of a minute in each year. */
export const trap = server(
  'variants: { rare: {}, often: { nodes.web.mtbf: 73d, nodes.web.mttr: { constant: 1m } } }',
  'mtbf: 50y, mttr: { constant: 24h }',
)

/** A folder in memory with the real simulator. Each call is a command line, where quotes keep blanks. */
export function folder(given: Record<string, string>) {
  const files = { ...given }
  const nines = async (line: string, options: FakeOptions = {}, during = (_: ReturnType<typeof fake>) => {}) => {
    const on = fake({ ...options, files, experiments })
    const words = splitWords(line)
    during(on)
    const code = await main(words, { ...on.environment, cpus: 1 })
    Object.assign(files, Object.fromEntries(on.files))
    return { code, out: on.out(), err: on.err() }
  }
  const json = async (line: string, options: FakeOptions = {}) => {
    const { code, out, err } = await nines(`${line} --format json`, options)
    if (out === '') throw new Error(err)
    return { code, ...JSON.parse(out) }
  }
  return { files, nines, json }
}

/** Selects the lowest mean among normal variants of variance 1, with the rules of `nines compare`. */
export function selectAmong(means: number[], correlation: number, matters: number | null, seed: string) {
  const seeds = new SeedTree(seed)
  const all = means.map((_, v) => new Evidence(pooledRatio, null, `${v}`))
  const streams = means.map((_, v) => [seeds.stream('common'), seeds.stream(`${v}`)])
  const rules = { sign: 1, matters, sequential: true, enough: 20 }
  let [open, leader] = [[...all.keys()], 0]
  for (let trials = nextLook(0); open.length > 1; trials = nextLook(trials)) {
    for (const v of open) {
      const [common, own] = streams[v]
      while (all[v].trials < trials) {
        const noise = Math.sqrt(correlation) * common.normal() + Math.sqrt(1 - correlation) * own.normal()
        all[v].observations.push([means[v] + noise, 1, 0])
      }
    }
    leader = leaderOf(all, rules)
    open = [...all.keys()].filter(v => v === leader || !isDropped(all[v], all[leader], all.length, rules))
  }
  return { leader, trials: all.reduce((sum, { trials }) => sum + trials, 0) }
}

const [A, B] = [7, 0.1]
const parts = {
  first: (1 + (B * Math.PI ** 4) / 5) ** 2 / 2,
  second: A ** 2 / 8,
  joint: (8 * B ** 2 * Math.PI ** 8) / 225,
}
const variance = parts.first + parts.second + parts.joint

/** sin x + a sin² y + b z⁴ sin x on [-π, π]³, with its indices in closed form. A fourth input has no effect. */
export const ishigami = {
  variance,
  first: [parts.first, parts.second, 0, 0].map(part => part / variance),
  total: [parts.first + parts.joint, parts.second, parts.joint, 0].map(part => part / variance),
  rows(count: number, noise: number, seed: string) {
    const stream = new SeedTree(seed).stream()
    const point = () => [0, 1, 2, 3].map(() => Math.PI * (2 * stream.unit() - 1))
    const twice = ([x, y, z]: number[]) => {
      const value = Math.sin(x) + A * Math.sin(y) ** 2 + B * z ** 4 * Math.sin(x)
      return [value + noise * stream.normal(), value + noise * stream.normal()] as const
    }
    return Array.from({ length: count }, () => {
      const [a, b] = [point(), point()]
      return { a: twice(a), b: twice(b), mixed: a.map((_, i) => twice(a.with(i, b[i]))) }
    })
  },
}
