import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { runFile } from '../../../src/app/library/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { CHECKOUT } from '../../support/checkout.js'
import { fake, nines } from './fake-environment.js'

const text = CHECKOUT.replace('trials: 60', 'trials: 8')

it('run, merge and the library give the same advice, for the failing service only', async () => {
  const on = fake({ files: { 'x.yaml': text }, experiments: { runStudy } })
  const adviceIn = ({ services }) => services.map(({ advice }) => advice)
  expect(await nines('run x.yaml --workers 1 --format json -o run.json', on)).toBe(1)
  await nines('run x.yaml --workers 1 --shard 1/1 -o part.json', on)
  await nines('merge part.json --workers 1 --format json -o merged.json', on)
  const [run, merged] = ['run.json', 'merged.json'].map(name => adviceIn(JSON.parse(on.files.get(name))))
  const folder = mkdtempSync(join(tmpdir(), 'nines-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'x.yaml'), text)
  const { result } = await runFile(join(folder, 'x.yaml'), { workers: 1 })
  expect(run.map(advice => advice?.steps.at(-1).meets)).toEqual([undefined, undefined, undefined, true])
  expect(merged).toEqual(run)
  expect(adviceIn(result)).toEqual(run)
})
