import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../../../', import.meta.url))

/** A folder in which `nines` is installed, as far as Node can tell. */
export function project(files: Readonly<Record<string, string>> = {}): { readonly dir: string; remove(): void } {
  const dir = mkdtempSync(join(tmpdir(), 'nines-'))
  mkdirSync(join(dir, 'node_modules'))
  symlinkSync(ROOT, join(dir, 'node_modules', 'nines'), 'dir')
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text)
  return { dir, remove: () => rmSync(dir, { recursive: true, force: true }) }
}

export interface Snippet {
  readonly code: string
  /** What it says in comments that it logs: behind the call, or in lines of their own below. */
  readonly says: readonly string[]
}

/** The blocks of JavaScript of a page. */
export function snippetsOf(page: string): Snippet[] {
  return [...page.matchAll(/^```js\n([\s\S]*?)^```$/gm)].map(([, code]) => {
    const logs = code.slice(code.indexOf('console.log'))
    const says = [...logs.matchAll(/^(?:.*console\.log\(.*)?\/\/ (.*)$/gm)].map(([, said]) => said)
    return { code, says }
  })
}

/** Runs modules one after the other in one process; what each logs. */
export function logged(dir: string, codes: readonly string[]): string[][] {
  const names = codes.map((code, i) => {
    writeFileSync(join(dir, `snippet-${i}.mjs`), code)
    return `./snippet-${i}.mjs`
  })
  const runner = `for (const name of ${JSON.stringify(names)}) { console.log('=='); await import(name) }`
  writeFileSync(join(dir, 'all.mjs'), runner)
  const run = spawnSync(process.execPath, ['all.mjs'], { cwd: dir, encoding: 'utf8' })
  if (run.status !== 0) throw new Error(run.stderr)
  return run.stdout
    .split(/^==\n/m)
    .slice(1)
    .map(block => block.trimEnd().split('\n'))
}
