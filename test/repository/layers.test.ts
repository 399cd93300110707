import { builtinModules } from 'node:module'
import { describe, expect, it } from 'vitest'
import { importsOf, sourcesUnder, targetOf } from '../support/sources.js'
import { packageExports } from './package-exports.js'

/** A folder imports only folders before it. docs/ARCHITECTURE.md has the same list. */
const LAYERS = Object.entries({
  base: [
    'numerics',
    'units',
    'distributions',
    'statistics',
    'diagnostics',
    'options',
    'random',
    'csv',
    'incidents',
    'modules',
  ],
  algorithms: ['quorum', 'detectors', 'balancers', 'protocols', 'alerts'],
  results: ['', 'report'],
  scenario: ['', 'import'],
  solve: ['bdd', 'markov', 'fault-tree', 'open-psa', 'calculator', 'model', 'advice', 'result'],
  simulate: ['kernel', 'tallies', 'cluster', 'study', 'compare'],
  check: ['histories', 'protocols'],
  stored: [''],
  app: ['library', 'testing', 'cli', 'studio', 'api'],
}).flatMap(([top, folders]) => folders.map(folder => (folder === '' ? top : `${top}/${folder}`)))

/** The parts of a study, in the same sense. They need no index. The loose files of the folder come last. */
const STUDY = [
  'estimates',
  'unseen',
  'sampled',
  'forced',
  'batches',
  'run',
  'metrics',
  'verdicts',
  'passes',
  'result',
  'trace',
  'traffic-over-time',
  'bug-cost',
]

/** Agreement between the three answers is evidence only while they share no code. */
const ANSWERS = ['solve', 'simulate', 'check']

/** A study bounds the outages that its trials have not seen, and a comparison ranks by formula where one is exact. */
const MAY_USE_FORMULAS = ['simulate/study', 'simulate/compare']

/** Folders that may not import these, although the order allows it. */
const FORBIDDEN: Readonly<Record<string, readonly string[]>> = {
  'algorithms/protocols': ['base/random', 'algorithms/detectors', 'algorithms/balancers'],
  'algorithms/detectors': ['base/random'],
  'simulate/kernel': ['algorithms', 'results', 'scenario'],
  'simulate/tallies': ['simulate/kernel', 'algorithms', 'results', 'scenario'],
  'simulate/cluster': ['results'],
  'app/studio': ['app/cli'],
}

/** 'node:*' stands for all of Node's own modules. Folders without an entry import no package. */
const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  'base/diagnostics': ['@exodus/bytes', 'damerau-levenshtein', 'jsonc-parser', 'string-width', 'wrap-ansi'],
  'base/random': ['seedrandom'],
  'base/modules': ['sucrase', 'node:*'],
  'base/csv': ['papaparse', 'node:module'],
  'algorithms/alerts': ['@prometheus-io/lezer-promql', 'node:module'],
  results: ['zod'],
  'results/report': ['@dagrejs/dagre', '@noble/hashes', 'd3-scale', 'd3-shape', 'wrap-ansi'],
  scenario: ['@noble/hashes', 'yaml'],
  'scenario/import': ['@noble/hashes', 'yaml'],
  'solve/open-psa': ['saxes'],
  'simulate/study': ['tinypool', 'node:*'],
  'check/protocols': ['tinypool', 'node:*'],
  'app/library': ['node:*'],
  'app/testing': ['http-parser-js', 'resolve.exports', 'web-streams-polyfill', 'node:*'],
  'app/cli': ['@exodus/bytes', 'chalk', 'commander', 'picomatch', 'node:*'],
  'app/studio': [
    ...['autocomplete', 'commands', 'lang-yaml', 'language', 'lint', 'state', 'view'].map(
      name => `@codemirror/${name}`,
    ),
    '@lezer/highlight',
    'fflate',
    'zod',
  ],
}

const sources = sourcesUnder('src')
const within = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`)
const layerOf = (path: string): string => LAYERS.findLast(layer => within(path, `src/${layer}`)) ?? ''

/** Why a file may not import another one, or null if it may. */
function breachOf(path: string, target: string): string | null {
  const [from, to] = [layerOf(path), layerOf(target)]
  if (from === to)
    return from === 'simulate/study' && partOf(target) > partOf(path) ? 'a later part of the study' : null
  if (to === '') return 'the root of the package'
  if (!target.endsWith('/index.ts')) return 'not an index'
  if (from === '') return null
  if (LAYERS.indexOf(to) > LAYERS.indexOf(from)) return 'a later layer'
  if (to === 'results/report' && !within(from, 'app')) return 'only app prints reports'
  if (FORBIDDEN[from]?.some(folder => within(to, folder))) return 'forbidden'
  const [asking, asked] = [from, to].map(layer => ANSWERS.find(answer => within(layer, answer)))
  if (asking === undefined || asked === undefined || asking === asked) return null
  return to === 'solve/model' && MAY_USE_FORMULAS.includes(from) ? null : 'another answer'
}

function partOf(path: string): number {
  const part = STUDY.indexOf(path.split('/')[3])
  return part < 0 ? STUDY.length : part
}

function packageOf(specifier: string): string {
  if (builtinModules.includes(specifier)) return `node:${specifier}`
  return specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/')
}

describe('the layers of the source', () => {
  it('are the ones in the list, and only the root of the package lies beside them', () => {
    expect(LAYERS.filter(layer => !sources.some(({ path }) => layerOf(path) === layer))).toEqual([])
    expect(sources.map(({ path }) => path).filter(path => layerOf(path) === '')).toEqual(['src/index.ts'])
  })

  it('import only earlier layers, through an index', () => {
    const breaches = sources.flatMap(file =>
      importsOf(file).flatMap(({ specifier, line }) => {
        const target = targetOf(file.path, specifier)
        const breach = target?.startsWith('src/') ? breachOf(file.path, target) : null
        return breach === null ? [] : [`${file.path}:${line} imports ${specifier}: ${breach}`]
      }),
    )
    expect(breaches).toEqual([])
  })

  it.each([
    ['base/distributions/law', 'scenario/index', 'a later layer'],
    ['scenario/load', 'base/distributions/law', 'not an index'],
    ['solve/model/model', 'results/report/index', 'only app prints reports'],
    ['simulate/cluster/trial', 'solve/model/index', 'another answer'],
    ['check/protocols/check', 'simulate/kernel/index', 'another answer'],
    ['simulate/cluster/trial', 'results/index', 'forbidden'],
    ['simulate/study/run/trials', 'simulate/study/study', 'a later part of the study'],
    ['simulate/study/study', 'solve/model/index', null],
  ])('judge an import of %s from %s: %s', (path, target, breach) => {
    expect(breachOf(`src/${path}.ts`, `src/${target}.ts`)).toBe(breach)
  })

  it('import only their own packages', () => {
    const breaches = sources.flatMap(file => {
      const allowed = PACKAGES[layerOf(file.path)] ?? []
      const isAllowed = (name: string) =>
        allowed.includes(name) || (name.startsWith('node:') && allowed.includes('node:*'))
      return importsOf(file)
        .filter(({ specifier }) => !specifier.startsWith('.') && !isAllowed(packageOf(specifier)))
        .map(({ specifier, line }) => `${file.path}:${line} imports ${specifier}`)
    })
    expect(breaches).toEqual([])
  })

  it('import seedrandom in one file', () => {
    const files = sources.filter(file => importsOf(file).some(({ specifier }) => specifier.startsWith('seedrandom')))
    expect(files.map(file => file.path)).toEqual(['src/base/random/seed-tree.ts'])
  })

  it('are published only by the files of app/api and by the root', () => {
    const api = sources.map(({ path }) => path).filter(path => ['app/api', ''].includes(layerOf(path)))
    expect(
      packageExports()
        .map(({ source }) => source)
        .sort(),
    ).toEqual(api)
  })
})
