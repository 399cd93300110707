import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../support/sources.js'

describe('the package', () => {
  it('contains every file that its pages link to', () => {
    const args = ['pack', '--dry-run', '--json', '--ignore-scripts']
    const { stdout, stderr } = spawnSync('npm', args, {
      cwd: ROOT,
      encoding: 'utf8',
      shell: process.platform === 'win32',
    })
    expect(stdout, stderr).not.toBe('')
    const packed = (JSON.parse(stdout) as { files: { path: string }[] }[])[0].files.map(({ path }) => path)
    const present = new Set(packed.flatMap(path => [path, ...foldersOf(path)]))
    const pages = packed.filter(path => path.endsWith('.md'))
    expect(pages).toContain('README.md')
    expect(pages).toContain('docs/reference/library.md')
    const dead = pages.flatMap(page =>
      [...readFileSync(`${ROOT}/${page}`, 'utf8').matchAll(/\]\((?!https?:|#)([^)#\s]+)(?:#[^)]*)?\)/g)]
        .map(([, link]) => posix.join(posix.dirname(page), link).replace(/\/$/, ''))
        .filter(target => !present.has(target))
        .map(target => `${page}: ${target}`),
    )
    expect(dead).toEqual([])
  })
})

function foldersOf(path: string): string[] {
  const folder = posix.dirname(path)
  return folder === '.' ? [] : [folder, ...foldersOf(folder)]
}
