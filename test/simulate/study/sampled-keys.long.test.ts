import { expect, it } from 'vitest'
import * as nines from '../../../src/index.js'
import { fileOf, generateSystem, TURNS, textOf } from '../../support/sampled-systems/generate.js'
import { errorOf, load } from '../../support/sampled-systems/study.js'
import { keysOfLanguage, pathOf, visitMaps } from '../../support/whole-language/schema.js'

/** Keys that give a sampled run nothing new, with all that they contain. */
const WITHOUT_EFFECT = {
  'are written out before the file is read': ['extends', 'values', 'variants'],
  'read the list of an `empirical` distribution from a file': ['csv', 'column', 'unit', 'format'].map(
    key => `law.empirical.${key}`,
  ),
  'change names, prices, advice or the wording of a verdict, and no request': [
    'expect.name',
    'expect.that',
    'costs',
    'certainty',
    'not-modelled',
    'services.stateful',
    'services.forecast-factor',
  ],
  'only end a run, or shorten its report': ['limits'],
  'are read only by `nines check`': ['schedule'],
}

/** Sampling accepts this key, and is not compared for it: it names a module of the user, which a text cannot hold. */
const NOT_COMPARED = ['services.protocol.own']

/** Keys that sampling always refuses, each with a workload that has it, and the reason that the refusal gives. */
const REFUSED = [
  ['workload.arrivals.replay', { arrivals: { replay: { csv: 'times.csv' } } }, 'its arrivals come from a file'],
  ['workload.arrivals.clients', { arrivals: { clients: { count: 2 } } }, 'its clients wait for answers'],
  ['keys.sessions', { keys: { sessions: { active: 10 } } }, 'its visitors make several requests'],
  ['workload.connections', { connections: 3 }, 'remember every earlier fault'],
] as const

const LISTED = [...Object.values(WITHOUT_EFFECT).flat(), ...NOT_COMPARED, ...REFUSED.map(([key]) => key)]

const isWithin = (key: string, listed: string) => `${key}.`.startsWith(`${listed}.`)

/** The search ends when all keys are drawn. The rarest are in one system of some thousand. */
const MOST_SEEDS = 400_000
/** After so many seeds, the aimed kinds have drawn all their keys. */
const SEEDS_OF_AIMED = 1000

it('the generator draws every key that sampling accepts, in a system that it accepts', () => {
  const missing = new Set([...keysOfLanguage()].filter(key => !LISTED.some(listed => isWithin(key, listed))))
  for (let seed = 0; seed < MOST_SEEDS && missing.size > 0; seed++) {
    if (seed > SEEDS_OF_AIMED && TURNS[seed % TURNS.length] !== 'any keys') continue
    const system = generateSystem(seed)
    const file = fileOf(system, { ...system.sampled, seed: 'any' })
    const drawn = []
    visitMaps(file, (map, _, path) => drawn.push(...Object.keys(map).map(key => pathOf(path, key))))
    // Reading a file takes longer than generating it.
    if (drawn.some(key => missing.has(key)) && errorOf(nines, textOf(file)) === null)
      for (const key of drawn) missing.delete(key)
  }
  expect([...missing]).toEqual([])
})

it('the listed keys are keys of the language', () => {
  const keys = keysOfLanguage()
  expect(LISTED.filter(key => !keys.has(key))).toEqual([])
})

it.each(REFUSED)('sampling refuses %s', (_, keys, reason) => {
  const file = {
    version: 1,
    name: 'Refused',
    horizon: '1h',
    nodes: { app: { count: 2 } },
    services: { api: { on: 'app', balancer: 'round-robin' } },
    workload: { users: { to: 'api', arrivals: '10/s', ...keys } },
  }
  const options = { readFile: file => ({ file, text: 'time\n1\n2\n' }) }
  expect(load(nines, textOf({ ...file, traffic: 'full' }), options).scenario).not.toBeNull()
  expect(errorOf(nines, textOf({ ...file, traffic: 'sampled' }), options)).toContain(reason)
})

it('a seed always gives the same system', () => {
  const textsFrom = (first: number) => TURNS.map((_, i) => textOf(fileOf(generateSystem(first + i), {})))
  expect(textsFrom(0)).toEqual(textsFrom(0))
})
