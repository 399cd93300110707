import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { callbackProtocol, checkProtocol } from '../../../src/app/api/testing.js'
import { toHostPath, toSimulatedPath } from '../../../src/app/testing/simulated-node/host-paths.js'

it.each([
  ['C:\\my code\\a.js', '/C:/my code/a.js'],
  ['d:\\', '/d:/'],
  ['\\\\server\\share\\a.js', '/UNC/server/share/a.js'],
])('a program sees %s of Windows as %s', (host, simulated) => {
  expect([toSimulatedPath(host, true), toHostPath(simulated, true)]).toEqual([simulated, host])
  expect([toSimulatedPath(host, false), toHostPath(simulated, false)]).toEqual([host, simulated])
})

/** Each line throws unless it finds its file. */
const program = onHost => `import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import folder from './folder.cjs'

const relative = createRequire(import.meta.url)
const onHost = ${JSON.stringify(onHost)}
for (const path of [
  'a.json',
  join(folder, 'a.json'),
  join(import.meta.dirname, 'a.json'),
  fileURLToPath(new URL('a.json', import.meta.url)),
  fileURLToPath(import.meta.resolve('./a.json')),
  relative.resolve('./a.json'),
  onHost,
]) {
  readFileSync(path)
  readFileSync(join(dirname(path), 'a.json'))
  readFileSync(pathToFileURL(path))
  relative(resolve(path))
  createRequire(resolve(path))('./folder.cjs')
  await import(pathToFileURL(path))
}

export function start() {
  setInterval(() => {}, 500)
  return JSON.parse(readFileSync('a.json', 'utf8'))
}`

it('a program finds the files of its project by every kind of path', () => {
  const folder = mkdtempSync(join(tmpdir(), 'nines ü#'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'package.json'), '{}')
  writeFileSync(join(folder, 'a.json'), '{ "isRead": true }')
  writeFileSync(join(folder, 'folder.cjs'), 'module.exports = __dirname')
  writeFileSync(join(folder, 'main.mjs'), program(join(folder, 'a.json')))
  const module = {
    protocol: callbackProtocol({ name: 'paths', entry: pathToFileURL(join(folder, 'main.mjs')), leaders: 'several' }),
    traits: { hasLeader: false, keepsLog: false },
    eventually: { read: members => members.every(({ state }) => state.member.isRead) },
  }
  expect(checkProtocol(module, { budget: { runs: 1 }, faults: [] })).toMatchObject({ verdict: 'pass' })
})
