import { expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { costly } from '../../support/costly.js'
import { fake, nines } from './fake-environment.js'

const base = `version: 1
name: shop
horizon: 30d
# Values marked FILL IN are placeholders.
nodes:
  web:
    count: 2
    mtbf: 10d # FILL IN: between failures
    # FILL IN: a comment above its value
    mttr: 1h
    # boot: 1m # FILL IN
services:
  site: { on: web }
expect:
  - availability(site) >= 99%
`
const files = {
  'a.yaml': base,
  'b.yaml': 'extends: a.yaml\nseed: 4 # FILL IN\n',
  'c.yaml': base.replaceAll('# FILL', '#'),
}

async function outputOf(command) {
  const on = fake({ files, experiments: { runStudy } })
  await nines(command, on)
  return on.out().replace(/\s+/g, ' ')
}

const commands = [
  'run a.yaml --trials 4',
  'solve a.yaml',
  'compare a.yaml --vary mttr=1h,2h',
  'compare a.yaml --what-matters --points 20 --trials 2',
]

costly.each(
  commands.flatMap(command => ['', ' -q', ' --format markdown', ' --format markdown -q'].map(more => command + more)),
)('counts the placeholders in %s', async command => {
  expect(await outputOf(command)).toContain('2 figures are placeholders, marked FILL IN')
})

it('counts them in JUnit and JSON, and in the files that a scenario extends', async () => {
  expect(await outputOf('run a.yaml --trials 4 --format junit')).toContain('2 figures are placeholders')
  expect(JSON.parse(await outputOf('solve b.yaml --format json')).scenario.placeholders).toBe(3)
})

it('says nothing without marks, which do not change the digest', async () => {
  const [marked, plain] = await Promise.all(['a', 'c'].map(name => outputOf(`solve ${name}.yaml --format json`)))
  expect(plain).not.toContain('"placeholders"')
  expect(JSON.parse(plain).scenario.digest).toBe(JSON.parse(marked).scenario.digest)
})
