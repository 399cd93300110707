import { expect, it } from 'vitest'
import { healthChecks, policies } from '../../src/algorithms/balancers/index.js'
import { builtIn } from '../../src/algorithms/protocols/built-in.js'
import { languageSchema, loadScenario } from '../../src/scenario/index.js'
import { compile, runTrial } from '../../src/simulate/cluster/index.js'
import { costly } from '../support/costly.js'

const schema = languageSchema()

const visited = new Set<string>()

/**
 * The paths of the maps that a schema allows. Where the author chooses the name of an entry, it is `x`. A map that
 * recurs under the same key, as that of a domain does, is listed once. Distributions are values, and not settings.
 */
function mapsIn(at, path: string[]): string[][] {
  if (typeof at !== 'object' || at.properties?.weibull !== undefined) return []
  const signature = JSON.stringify([path.at(-1), at])
  if (visited.has(signature)) return []
  visited.add(signature)
  if (at.$ref !== undefined) return mapsIn(schema.definitions[at.$ref.split('/').at(-1)], path)
  const forms = [...(at.anyOf ?? []), ...(at.oneOf ?? [])]
  const entries = Object.entries({ x: at.additionalProperties, ...at.properties })
  return [
    ...(at.type === 'object' ? [path] : []),
    ...forms.flatMap(form => mapsIn(form, path)),
    ...entries.flatMap(([key, inner]) => mapsIn(inner, [...path, key])),
  ]
}

const withEmpty = (map, [key, ...rest]: string[]) =>
  key === undefined ? {} : { ...map, [key]: withEmpty(map?.[key], rest) }

const base = {
  version: 1,
  name: 'x',
  horizon: '200ms',
  warmup: '0s',
  zones: { a: {}, b: {} },
  nodes: { x: { count: 3, spread: 'zones' } },
  services: { x: { on: 'x' } },
  workload: { x: { to: 'x', in: 'a', arrivals: '30/s' } },
  faults: { x: { at: '100ms', for: '50ms', crash: 'x-1' } },
}
const paths = [...new Set(mapsIn(schema, []).map(path => path.join('.')))]

it('finds the settings of every policy, health check, detector and protocol', () => {
  const names = [
    ...policies.map(({ description }) => `balancer.policy.${description.name}`),
    ...healthChecks.map(({ description }) => `balancer.health-check.${description.name}`),
    ...Object.keys(builtIn).map(kind => (kind === 'standby' ? kind : `protocol.${kind}`)),
    'balancer.policy.envoy.zone-aware',
    'standby.detector.phi',
  ]
  expect(paths).toEqual(expect.arrayContaining(names.map(name => `services.x.${name}`)))
})

costly('refuses or simulates every map of settings that is left empty', () => {
  let simulated = 0
  for (const path of paths) {
    const read = () => {
      const { scenario } = loadScenario(JSON.stringify(withEmpty(base, path.split('.'))), 'x.yaml')
      if (scenario === null) return
      runTrial(compile(scenario), '0', 1)
      simulated++
    }
    expect(read, path).not.toThrow()
  }
  expect(simulated).toBeGreaterThan(policies.length)
})
