import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

it('generated pages are what `npm run docs` writes', () => {
  const folder = mkdtempSync(join(tmpdir(), 'nines-docs-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const run = spawnSync(process.execPath, ['scripts/docs.mjs', '--out', folder], { cwd: ROOT, encoding: 'utf8' })
  expect.soft(run.status, `npm run docs fails:\n${run.stdout}${run.stderr}`).toBe(0)
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(path => /\.(md|json|svg)$/.test(path))
  expect(paths).toContain('README.md')
  for (const path of paths) {
    const [committed, generated] = [ROOT, folder].map(base => readFileSync(join(base, path), 'utf8'))
    expect.soft(committed, `${path} is out of date: npm run docs`).toBe(generated)
  }
}, 900_000)
