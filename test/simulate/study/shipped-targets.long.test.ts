import { readdirSync, readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { parse, stringify } from 'yaml'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial, startWorld } from '../../../src/simulate/cluster/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const folder = new URL('../../../scenarios/', import.meta.url)
const read = file => readFileSync(new URL(file, folder), 'utf8')
const files = readdirSync(folder).filter(file => file.endsWith('.yaml') && parse(read(file)).expect !== undefined)

/** Each example is followed for about so many events. */
const EVENTS = sized(30_000, 300_000)

const scenarioOf = (text, file) =>
  loadScenario(text, file, { readFile: path => ({ file: path, text: read(path) }) }).scenario

function figuresOf(scenario, horizon, services) {
  const trial = runTrial(compile({ ...scenario, horizon }), scenario.seed, 1)
  return {
    services: trial.services.slice(0, services).map(({ downtime, outages }) => ({ downtime, outages })),
    workloads: trial.workloads.map(({ requests, failed }) => ({ requests, failed })),
  }
}

costly.each(files)('%s has the same trial without its targets', file => {
  const { expect: _, variants: __, ...rest } = parse(read(file))
  const asked = scenarioOf(read(file), file)
  const plain = scenarioOf(stringify(rest), file)
  const plan = compile(plain)
  const world = startWorld(plan, plain.seed, 1)
  world.run(plan.to, EVENTS)
  const horizon = Math.min(plain.horizon, Math.max(1e6, world.now - plan.from))
  const { length } = plain.services
  expect(figuresOf(asked, horizon, length)).toEqual(figuresOf(plain, horizon, length))
})
