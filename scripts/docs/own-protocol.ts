import assert from 'node:assert/strict'
import * as lease from '../../docs/own-protocol/majority-lease.mjs'
import { adoptProtocol, readOwnProtocol } from '../../src/algorithms/protocols/index.js'
import type { RunResult } from '../../src/results/index.js'
import { renderText } from '../../src/results/report/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { fenced, read, withBlocks, withBlocksOfKind } from './blocks.js'

/** A function of the module, or a member of `protocol`, with the comment above it less its tags. */
function excerpt(name: string): string {
  const source = read('docs/own-protocol/majority-lease.mjs')
  const free = new RegExp(`(?:/\\*\\*[^/]*\\*/\\n)?function ${name}\\([\\s\\S]*?\\n}\\n`).exec(source)
  const member = new RegExp(`((?:  //[^\\n]*\\n)*)  ${name}\\([\\s\\S]*?\\n  },\\n`).exec(source)
  const found = free?.[0] ?? member?.[0]?.replace(/^ {2}/gm, '')
  if (found === undefined) throw new Error(`the module has no ${name}`)
  return found.replace(/ \* @param[^\n]*\n/g, '')
}

/** Runs a scenario of docs/own-protocol with the protocol of the page. */
export async function studied(file: string, edit = (text: string): string => text): Promise<RunResult> {
  const own = readOwnProtocol(lease, { digest: '', file: 'majority-lease.mjs', url: '' })
  if (typeof own === 'string') throw new Error(own)
  adoptProtocol(own)
  const { scenario, problems } = loadScenario(edit(read(`docs/own-protocol/${file}`)), file)
  assert.deepEqual(
    problems.filter(({ severity }) => severity === 'error'),
    [],
  )
  return runStudy(scenario!, { workers: 1, file })
}

export async function ownProtocolPage(page: string): Promise<string> {
  const report = renderText(await studied('lease.yaml')).replace(/^.*fingerprint.*\n/gm, '')
  const withExcerpts = await withBlocksOfKind(page, 'from', name => fenced('js', excerpt(name)))
  const withFiles = await withBlocksOfKind(withExcerpts, 'file', name =>
    fenced(name.endsWith('.mjs') ? 'javascript' : 'yaml', read(`docs/own-protocol/${name}`)),
  )
  return withBlocks(withFiles, { run: () => fenced('text', report) })
}
