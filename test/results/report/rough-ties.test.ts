import { expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'

/** Each cause has random numbers of its own, so two trials leave a wide interval of the difference. */
const system = (cause: string, repair: string) => `version: 1
name: One cause of outages
horizon: 30d
nodes: { db: { boot: 1s } }
services: { shop: { on: db } }
faults: { ${cause}: { mtbf: 1d, for: { exponential: ${repair} }, crash: db } }`

const files = {
  'office.yaml': system('power', '10m'),
  'alike.yaml': system('uplink', '10m'),
  'slower.yaml': system('uplink', '18m'),
}

const answerOf = async (options: string, { nines } = folder(files)) =>
  (await nines(`compare ${options} --simulate --trials 2 -q`)).out

it('a tie between figures that lie far apart names both, and blames the number of trials', async () => {
  expect(await answerOf('office.yaml slower.yaml')).toMatch(
    /too few trials to tell office and slower apart: availability\(shop\) [\d.]+%.*, against [\d.]+%.* for slower/,
  )
})

it('a tie between figures that lie close together is no difference', async () => {
  expect(await answerOf('office.yaml alike.yaml')).toContain('no difference found between')
})

it.each([
  ['slower.yaml', 'too few trials to tell it from the baseline'],
  ['alike.yaml', 'no difference found to the baseline'],
] as const)('the same holds for %s against a baseline', async (file, words) => {
  const project = folder({ 'a.yaml': files['office.yaml'] })
  await answerOf('a.yaml --save-baseline main.json', project)
  project.files['a.yaml'] = files[file]
  expect(await answerOf('a.yaml --baseline main.json', project)).toContain(words)
})
