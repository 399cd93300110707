import { expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'

function load(rest: string, csv = '') {
  const readFile = (file: string) => ({ file, text: csv })
  return loadScenario(`version: 1\nname: x\nhorizon: 1d\n${rest}`, 'x.yaml', { readFile })
}

const messages = (rest: string, csv?: string) => load(rest, csv).problems.map(({ message }) => JSON.stringify(message))

it('classes of links inherit from `default`, wherever it is written', () => {
  const classes = ['default: { loss: 1% }', 'clients: { latency: 5ms }']
  for (const written of [classes, classes.toReversed()]) {
    const { network } = load(`nodes: { n: {} }\nnetwork: { ${written.join(', ')} }`).scenario!
    expect(network.classes[network.clients].loss).toBe(0.01)
  }
})

it('a range with an unreadable end is not also reported as reversed', () => {
  const found = messages('nodes: { n: { mtbf: 1d, mttr: 1h..soon } }')
  expect(found).toHaveLength(1)
  expect(found[0]).not.toContain('below its beginning')
})

it('a column of blank cells has no values', () => {
  const text = 'nodes: { n: { mtbf: 1d, mttr: { empirical: { csv: f.csv, column: took, unit: m } } } }'
  expect(messages(text, 'id,took\n1,\n2,\n')).toEqual([expect.stringContaining('has no values')])
})

it('a syntax error has the whole sentence of the YAML parser', () => {
  expect(messages('seed: "a\\qb"')[0]).toMatch(/invalid escape sequence/i)
})
