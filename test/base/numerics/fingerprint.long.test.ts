import { describe, expect, it } from 'vitest'
import * as numerics from '../../../src/base/numerics/index.js'

/** FNV-1a over the bits of doubles, a 32-bit word at a time. */
function fingerprint(values: Iterable<number>): string {
  const float = new Float64Array(1)
  const view = new DataView(float.buffer)
  let hash = 0x811c9dc5
  for (const value of values) {
    view.setFloat64(0, value)
    hash = Math.imul(hash ^ view.getUint32(0), 0x01000193)
    hash = Math.imul(hash ^ view.getUint32(4), 0x01000193)
  }
  return (hash >>> 0).toString(16).padStart(8, '0')
}

/** Whole numbers below 2^31 (Lehmer's generator, 48271): exact arithmetic, the same arguments everywhere. */
function* units(count: number, seed: number): Generator<number> {
  let state = seed
  for (let i = 0; i < count; i++) {
    state = (state * 48271) % 2147483647
    yield state / 2147483647
  }
}

/** What one function makes of two arguments from the unit interval. */
type Sample = (u: number, v: number) => readonly number[]

function* mapped(count: number, f: Sample): Generator<number> {
  const other = units(count, 7)
  for (const u of units(count, 1)) yield* f(u, other.next().value as number)
}

/** A number of any size: the unit interval spread over 2^-1000 … 2^1000 without a power function. */
function anySize(u: number, v: number): number {
  let x = 1 + u
  for (let k = Math.floor(v * 1000); k > 0; k--) x *= 2
  return v < 0.5 ? 1 / x : x
}

const {
  log,
  log1p,
  log10,
  exp,
  expm1,
  pow,
  erf,
  erfc,
  logGamma,
  normalCdf,
  normalQuantile,
  gammaP,
  gammaQ,
  inverseGammaP,
  inverseGammaQ,
  betaI,
  inverseBetaI,
  stationaryDistribution,
  studentQuantile,
  sum,
  tailsOf,
  choose,
  binomial,
  binomialDistribution,
  binomialTail,
} = numerics

// Made once on x64 with Node 20. Any machine, any version of Node, must give the same; a change of an algorithm that
// changes bits changes every result built on it, and is a decision.
const GOLDEN: readonly (readonly [name: string, count: number, f: Sample, hash: string])[] = [
  ['log', 50_000, (u, v) => [log(u * 10), log(anySize(u, v))], 'bca99dd3'],
  ['log1p', 50_000, (u, v) => [log1p(u - 0.5), log1p(-u * v)], 'fa95ffd5'],
  ['log10', 50_000, (u, v) => [log10(u), log10(anySize(u, v))], '4880495d'],
  ['exp', 50_000, (u, v) => [exp(u * 1400 - 720), exp(v)], '0ba59203'],
  ['expm1', 50_000, (u, v) => [expm1(u * 80 - 40), expm1(v * 1e-3)], 'ec4758a4'],
  ['pow', 50_000, (u, v) => [pow(u * 100, v * 100 - 50), pow(1 + u * 1e-9, v * 1e11)], '805c8525'],
  ['erf', 50_000, (u, v) => [erf(u * 8 - 4), erf(v * 1e-5)], '25a5a39c'],
  ['erfc', 50_000, u => [erfc(u * 32 - 4)], 'ebae33db'],
  ['logGamma', 50_000, (u, v) => [logGamma(u * 20), logGamma(anySize(u, v))], 'a1d75c15'],
  ['normalCdf', 50_000, u => [normalCdf(u * 50 - 40)], 'd4fcc873'],
  ['normalQuantile', 50_000, (u, v) => [normalQuantile(u), normalQuantile(v * v * v * v * v * 1e-9)], '461dd43b'],
  ['gammaP', 5_000, (u, v) => [gammaP(u * 50, v * 80)], '9781ff37'],
  ['gammaQ', 5_000, (u, v) => [gammaQ(u * u * 1e4, u * u * 1e4 + (v - 0.3) * 400)], '916ac64a'],
  ['inverseGammaP', 2_000, (u, v) => [inverseGammaP(u * 30, v)], '5d9cda66'],
  ['inverseGammaQ', 2_000, (u, v) => [inverseGammaQ(u * 3, v * 1e-20)], 'f9566a8f'],
  ['betaI', 5_000, (u, v) => [betaI(u * 50, v * 50, u * v)], 'a9faf8c5'],
  ['inverseBetaI', 2_000, (u, v) => [inverseBetaI(u * 500, v * 3, (u + v) / 2)], '8f704521'],
  [
    'stationaryDistribution',
    2_000,
    (u, v) =>
      stationaryDistribution([
        [0, u, v],
        [v * 1e-9, 0, u],
        [1, u * v, 0],
      ]),
    '24d2b654',
  ],
  ['studentQuantile', 2_000, (u, v) => [studentQuantile(u, v * 100)], 'f1acd68f'],
  ['sum', 2_000, (u, v) => [sum([u, v * 1e16, u * 1e-16, -v * 1e16, anySize(u, v)])], '23844cbc'],
  ['tailsOf', 500, (u, v) => tailsOf([u, v, u * 1e-16]), 'dd9dee1f'],
  ['choose', 500, (u, v) => [choose(Math.floor(u * 200), Math.floor(v * 100))], 'a082faf5'],
  ['binomial', 500, (u, v) => [binomial(Math.floor(u * 2000), Math.floor(v * 50), v)], 'bae7338a'],
  ['binomialDistribution', 500, (u, v) => [...binomialDistribution(Math.floor(u * 50), v)], '89e04711'],
  ['binomialTail', 500, (u, v) => [binomialTail(Math.floor(u * 200), Math.floor(v * 100), u * v)], '84375a7d'],
]

describe('every function gives the bits it always gave', () => {
  it('covers every export', () => {
    // The functions for ordering and for assertions use no approximation.
    const exact = ['assertThat', 'byText', 'lowerBound', 'nearly', 'sweep']
    expect([...GOLDEN.map(([name]) => name), ...exact].sort()).toEqual(Object.keys(numerics).sort())
  })

  it.each(GOLDEN)('%s', (_name, count, f, hash) => {
    expect(fingerprint(mapped(count, f))).toBe(hash)
  })
})
