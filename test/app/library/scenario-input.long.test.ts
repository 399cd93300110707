import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { compareFiles, loadFile, runFile, runStudy } from '../../../src/index.js'
import { project } from '../../repository/support/snippets.js'
import { costly } from '../../support/costly.js'

const FILE = 'scenarios/single-server.yaml'
const read = path => parse(readFileSync(path, 'utf8'), { merge: true })
const options = { workers: 1, trials: 5 }

it('an object gives the figures of its file, and extends files from the working directory', async () => {
  const { services } = (await runFile(FILE, options)).result
  for (const input of [read(FILE), { extends: FILE, name: '24/7' }])
    expect((await runFile(input, options)).result.services[0].unavailability).toEqual(services[0].unavailability)
})

it('a comparison names objects by their names, and numbers equal ones', async () => {
  const { variants } = await compareFiles(
    ['a', 'a', 'b'].map(name => ({ extends: FILE, name })),
    options,
  )
  expect(variants.map(({ name }) => name).sort()).toEqual(['a 1', 'a 2', 'b'])
})

it.each([NaN, new Map(), () => 1])('the value %s is refused with its key', async trials => {
  await expect(loadFile({ extends: FILE, trials })).rejects.toThrow('`trials` in the scenario')
})

it('a study needs no file', async () => {
  expect((await runStudy((await loadFile(FILE)).scenario, options)).scenario.file).toBe('<scenario>')
})

costly('the type accepts the shipped scenarios, and refuses wrong keys and words', () => {
  const shipped = readdirSync('scenarios').filter(name => name.endsWith('.yaml'))
  const own = ['mine', { policy: { mine: { servers: { a: { weight: 2 } } } } }].map(balancer => ({
    services: { s: { balancer } },
  }))
  const right = [...shipped.map(name => read(`scenarios/${name}`)), ...own]
  const wrong = [
    { horizn: '1y' },
    { nodes: { a: { mtfb: '1d' } } },
    { fidelity: 'ful' },
    { workload: { u: { timout: '1s' } } },
  ]
  const use = input => `loadFile(${JSON.stringify(input)})`
  const lines = [
    "import { loadFile } from 'nines'",
    ...right.map(use),
    ...wrong.map(one => `// @ts-expect-error\n${use(one)}`),
  ]
  const { dir, remove } = project({ 'typed.mts': lines.join('\n') })
  const args = [resolve('node_modules/typescript/bin/tsc'), '--noEmit', '--strict', '--module', 'nodenext', 'typed.mts']
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: dir, encoding: 'utf8' })
  remove()
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' })
})
