import { describe, expect, it } from 'vitest'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { costly } from '../support/costly.js'
import { checkSuggestions } from './support/typed-wrong.js'

/** The replacement that is offered for a value, or what is wrong with it. */
function offered(line: string): string {
  const head = ['version: 1', 'name: x', 'horizon: 1y', 'nodes: { web: { count: 3, mtbf: 60d, mttr: 5m } }']
  const key = line.split(':')[0]
  const text = [...head.filter(one => !one.startsWith(`${key}:`)), line].join('\n')
  const { problems } = loadScenario(text, 'x.yaml')
  const found = problems.find(({ severity }) => severity === 'error')
  if (found === undefined) return 'accepted'
  return found.suggestion?.edits[0]?.replacement ?? messageOf(found)
}

describe('a suggestion', () => {
  costly('is accepted in place of what was typed', async () => {
    expect(await checkSuggestions(150, 11)).toBeGreaterThan(20)
  })

  it.each([
    ['horizon: 5 M', 'may mean minutes or months'],
    ['horizon: PT5M', 'accepted'],
    ['horizon: soon', 'does not begin with a number'],
    ['horizon: 1 year 6 months', '1 year 180d'],
    ['trials: 1,000', '1000'],
    ['trials: 1_000', '1000'],
    ['trials: 2e3', '2000'],
    ['trials: 0', 'expected a whole number'],
    ['precision: 5 percent', '5%'],
    ['nodes: { web: { mtbf: 60d, mttr: 5m - 10m } }', '5m..10m'],
    ['nodes: { web: { mtbf: 60d, mttr: 5 to 10 min } }', '5 min..10 min'],
    ['services: { s: { on: web, needs: 2/3 } }', '2 of 3'],
    ['services: { s: { on: web, needs: quorum } }', 'majority'],
    ['network: { default: { overtaking: yes } }', 'true'],
  ])('for `%s`: %s', (line, replacement) => {
    expect(offered(line)).toContain(replacement)
  })
})
