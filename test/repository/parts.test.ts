import { describe, expect, it } from 'vitest'
import { importsOf, sourcesUnder, targetOf } from '../support/sources.js'
import { fieldsDeclaredIn, fieldsReadIn } from './support/part-fields.js'

/** The parts of the simulated world. Each may import only those before it; see docs/ARCHITECTURE.md. */
const ORDER = [
  'world',
  'fleet',
  'network',
  'faults',
  'crews',
  'services',
  'processes',
  'data',
  'supervisors',
  'watches',
  'traffic',
  'operators',
  'warnings',
  'controllers',
  'kubernetes',
  'pagers',
  'leap',
  'sampling',
  'first-outages',
  'durability',
]

/** Fields that a part uses although a later part declares them. This list may only become shorter. */
const USED_TOO_EARLY = [
  'network uses plan.groups of leap',
  'network uses plan.sources of faults',
  'network uses state.groups of leap',
  'processes uses plan.groupOfService of leap',
  'services uses plan.firstProcess of processes',
  'services uses state.processes of processes',
  'watches uses plan.groupOfWatch of leap',
]

/** Files and folders that stand above all parts. */
const ABOVE = [
  'compile',
  'index',
  'parts',
  'trial',
  'visits',
  'member-view',
  'standby-eligibility',
  'forcing',
  'fast-path',
]

const partOf = (path: string): string => path.slice('src/simulate/cluster/'.length).split(/[/.]/)[0]

const sources = sourcesUnder('src/simulate/cluster')
const targetsOf = (file: (typeof sources)[number]): string[] =>
  importsOf(file)
    .map(({ specifier }) => targetOf(file.path, specifier))
    .filter((target): target is string => target?.startsWith('src/simulate/cluster/') === true)

describe('the parts of the simulated world', () => {
  it('are the ones in the list', () => {
    expect([...new Set(sources.map(({ path }) => partOf(path)))].sort()).toEqual([...ORDER, ...ABOVE].sort())
  })

  it('import only the parts before them', () => {
    const breaches = sources
      .filter(({ path }) => ORDER.includes(partOf(path)))
      .flatMap(file =>
        targetsOf(file)
          .filter(
            target =>
              !(ORDER.indexOf(partOf(target)) <= ORDER.indexOf(partOf(file.path)) && !ABOVE.includes(partOf(target))),
          )
          .map(target => `${file.path} imports ${target}`),
      )
    expect(breaches).toEqual([])
  })

  it('are all known to one file only', () => {
    const knowing = sources.filter(file => targetsOf(file).filter(target => target.endsWith('/part.ts')).length > 1)
    expect(knowing.map(({ path }) => path)).toEqual(['src/simulate/cluster/parts.ts'])
  })

  it('use the plan, state and tools of the parts before them', () => {
    const owners = new Map(sources.flatMap(file => fieldsDeclaredIn(file).map(field => [field, partOf(file.path)])))
    const breaches = sources
      .filter(({ path }) => ORDER.includes(partOf(path)))
      .flatMap(file =>
        fieldsReadIn(file)
          .filter(field => ORDER.indexOf(owners.get(field) ?? 'world') > ORDER.indexOf(partOf(file.path)))
          .map(field => `${partOf(file.path)} uses ${field} of ${owners.get(field)}`),
      )
    expect(owners.size).toBeGreaterThan(40)
    expect([...new Set(breaches)].sort()).toEqual(USED_TOO_EARLY)
  })
})
