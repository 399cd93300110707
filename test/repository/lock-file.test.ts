import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

interface Locked {
  readonly resolved?: string
  /** Then `resolved` is a folder. */
  readonly link?: boolean
  readonly optionalDependencies?: Readonly<Record<string, string>>
}

const FILES = ['package-lock.json', '.ci/tools/package-lock.json', 'test/app/testing/foreign-raft/package-lock.json']

describe.each(FILES)('%s', file => {
  const text = readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8')
  const packages: Readonly<Record<string, Locked>> = JSON.parse(text).packages

  it('names no registry', () => {
    expect(Object.entries(packages).filter(([, { resolved, link }]) => resolved !== undefined && !link)).toEqual([])
  })

  it('holds the optional packages of every platform, without which npm ci refuses it', () => {
    const missing = Object.entries(packages).flatMap(([path, { optionalDependencies = {} }]) =>
      Object.keys(optionalDependencies).filter(
        name => !(`node_modules/${name}` in packages || `${path}/node_modules/${name}` in packages),
      ),
    )
    // After a change of dependencies: node scripts/complete-lock.mjs FILE
    expect(missing).toEqual([])
  })
})
