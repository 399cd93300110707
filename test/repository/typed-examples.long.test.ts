import { spawnSync } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../support/sources.js'
import { project } from './support/snippets.js'

/** A block that imports nothing is a part of a program, and cannot be checked alone. */
const programsIn = page =>
  [...page.matchAll(/^```([jt]s)\n([\s\S]*?)^```$/gm)].filter(([code]) => /from 'nines/.test(code))

it('the examples of the manual pass the type checker', () => {
  const { dir, remove } = project({ 'package.json': '{ "type": "module" }' })
  try {
    cpSync(join(ROOT, 'docs'), join(dir, 'docs'), { recursive: true })
    const all = readdirSync(join(dir, 'docs'), { recursive: true }).map(name => join('docs', name))
    const modules = all.filter(name => /\.(mjs|ts)$/.test(name))
    const blocks = all
      .filter(name => name.endsWith('.md'))
      .flatMap(page =>
        programsIn(readFileSync(join(dir, page), 'utf8')).map(([, language, code], i) => {
          const name = join('docs/own-protocol', `${page.replace(/\W/g, '-')}-${i + 1}.${language}`)
          writeFileSync(join(dir, name), code)
          return name
        }),
      )
    expect(Math.min(modules.length, blocks.length)).toBeGreaterThan(10)
    const compilerOptions = {
      module: 'nodenext',
      target: 'es2025',
      checkJs: true,
      noEmit: true,
      // Examples leave out the checks for null that a program would have.
      strict: false,
      allowImportingTsExtensions: true,
      types: ['node'],
      typeRoots: [join(ROOT, 'node_modules/@types')],
      paths: { vitest: [join(ROOT, 'node_modules/vitest/dist/index.d.ts')] },
    }
    writeFileSync(join(dir, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: [...modules, ...blocks] }))
    const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
    const { stdout, status } = spawnSync(process.execPath, [compiler], { cwd: dir, encoding: 'utf8' })
    expect([stdout, status]).toEqual(['', 0])
  } finally {
    remove()
  }
}, 60_000)
