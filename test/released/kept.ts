import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import type { Environment } from '../../src/app/cli/environment.js'
import { machine } from '../../src/app/cli/machine.js'
import { main } from '../../src/app/cli/program.js'
import { fieldsMissing } from './support/fields.js'

/**
 * What the released versions stored, and the scenarios and commands (`calls.txt`) that wrote it. These files never change.
 * Those beside this one are of version 0.1.0 (commit 65ce72d). The folders `0.7.0`, `0.14.0`, `0.19.2`, `0.23.0`, `1.0.0`, `1.1.1`,
 * `1.2.3`, `1.3.0`, `1.4.0` and `2.0.0` are of commits 95c08436, 37a5f6f5, dcade795, deaab868, 497f5aec, 6222d12c, 9113073c, 8e8cae5b,
 * 61aaa760 and ef77ff8e.
 * A line of their `digests.txt` has a scenario, its digest, and the number and a hash of its causes. From `1.0.0` on, it has only
 * the lines that earlier ones lack. `documented.txt` has the exports and flags that the user docs of version 2.0.0 show.
 */
const folder = fileURLToPath(new URL('.', import.meta.url))
export const kept = (path: string): string => readFileSync(join(folder, path), 'utf8')
export const linesOf = (path: string): string[] => kept(path).trimEnd().split('\n')

/** The files of a release, as the commands in its `calls.txt` name them. */
export function filesOf(release: string): Record<string, string> {
  const all: Record<string, string> = { 'tree.xml': kept('tree.xml') }
  for (const part of ['scenarios', 'results', 'stored'])
    for (const file of readdirSync(join(folder, release, part)))
      all[part === 'scenarios' ? file : `${part}/${file}`] = kept(`${release}/${part}/${file}`)
  return all
}

/** Runs a command line in the folder of the files that were kept. */
export async function nines(args: readonly string[]): Promise<{ code: number; out: string; err: string }> {
  const texts = { out: '', err: '' }
  const real = machine()
  const at = (path: string): string => (path === '-' ? path : join(folder, path))
  const environment: Environment = {
    ...real,
    stdout: { write: text => (texts.out += text) },
    stderr: { write: text => (texts.err += text) },
    files: {
      ...real.files,
      read: (path, limit) => real.files.read(at(path), limit),
      stream: path => real.files.stream(at(path)),
      readNow: (path, limit) => real.files.readNow(at(path), limit),
    },
  }
  return { code: await main(args, environment), ...texts }
}

export const keptScenarios = readdirSync(join(folder, 'scenarios')).filter(file => file.endsWith('.yaml'))

/** Runs one trial of a scenario and expects the fields of its result that was kept. */
export async function stillRuns(file: string): Promise<void> {
  const made = await nines(['run', `scenarios/${file}`, '--trials', '1', '--workers', '1', '--format', 'json'])
  expect([0, 1, 3], made.err).toContain(made.code)
  expect(fieldsMissing(JSON.parse(kept(`results/${file.replace('.yaml', '.json')}`)), JSON.parse(made.out))).toEqual([])
}
