import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { everyNth } from '../support/costly.js'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

const inDocs = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).map(name => `docs/${name}`)
const all = [
  'scenario.schema.json',
  'results.schema.json',
  'scenarios/README.md',
  ...inDocs.filter(path => /\.(md|json)$/.test(path)).sort(),
]

/** These pages run commands or simulations. */
const isCostly = (path: string): boolean =>
  /```console/.test(readFileSync(join(ROOT, path), 'utf8')) ||
  /^docs\/(protocols\/|systems\/|method\/|limits)/.test(path)
const pages = ['README.md', ...all.filter(path => !isCostly(path)), ...everyNth(24, all.filter(isCostly))]

it('generated pages are what `npm run docs` writes', () => {
  const folder = mkdtempSync(join(tmpdir(), 'nines-docs-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const run = spawnSync(process.execPath, ['scripts/docs.mjs', '--out', folder, ...pages], {
    cwd: ROOT,
    encoding: 'utf8',
  })
  expect.soft(run.status, `npm run docs fails:\n${run.stdout}${run.stderr}`).toBe(0)
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(path => /\.(md|json|svg)$/.test(path))
  expect(paths).toContain('README.md')
  for (const path of paths) {
    const [committed, generated] = [ROOT, folder].map(base => readFileSync(join(base, path), 'utf8'))
    expect.soft(committed, `${path} is out of date: npm run docs`).toBe(generated)
  }
}, 900_000)
