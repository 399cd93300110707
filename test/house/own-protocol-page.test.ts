import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import * as lease from '../../docs/own-protocol/majority-lease.mjs'
import { adoptProtocol, readOwnProtocol } from '../../src/algorithms/protocols/index.js'
import type { RunResult } from '../../src/results/index.js'
import { renderText } from '../../src/results/report/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { FULL_SIZE } from '../support/effort.js'

const at = (path: string): URL => new URL(`../../docs/${path}`, import.meta.url)
const read = (path: string): string => readFileSync(at(path), 'utf8')
const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``

/** A function of the module, or a member of `protocol`, with the comment above it less its tags. */
function excerpt(name: string): string {
  const source = read('own-protocol/majority-lease.mjs')
  const free = new RegExp(`(?:/\\*\\*[^/]*\\*/\\n)?function ${name}\\([\\s\\S]*?\\n}\\n`).exec(source)
  const member = new RegExp(`((?:  //[^\\n]*\\n)*)  ${name}\\([\\s\\S]*?\\n  },\\n`).exec(source)
  const found = free?.[0] ?? member?.[0]?.replace(/^ {2}/gm, '')
  if (found === undefined) throw new Error(`the module has no ${name}`)
  return found.replace(/ \* @param[^\n]*\n/g, '')
}

async function studied(file: string, edit = (text: string): string => text): Promise<RunResult> {
  const own = readOwnProtocol(lease, { digest: '', file: 'majority-lease.mjs', url: '' })
  if (typeof own === 'string') throw new Error(own)
  adoptProtocol(own)
  const { scenario, problems } = loadScenario(edit(read(`own-protocol/${file}`)), file)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return runStudy(scenario!, { workers: 1, file })
}

const ran = async (): Promise<string> =>
  renderText(await studied('lease.yaml'))
    .split('\n')
    .filter(line => !line.includes('fingerprint'))
    .join('\n')

describe('docs/own-protocol.md', () => {
  it('shows the module, the scenario and what the program prints (UPDATE=1 rewrites it)', async () => {
    let text = read('own-protocol.md')
    const blocks = [...text.matchAll(/<!-- (from|file|made): ([\w.-]+) -->\n[\s\S]*?<!-- end -->/g)]
    expect(blocks.length).toBeGreaterThan(6)
    for (const [whole, kind, name] of blocks) {
      const block =
        kind === 'from'
          ? fenced('js', excerpt(name))
          : kind === 'file'
            ? fenced(name.endsWith('.mjs') ? 'javascript' : 'yaml', read(`own-protocol/${name}`))
            : fenced('text', await ran())
      text = text.replace(whole, () => `<!-- ${kind}: ${name} -->\n\n${block}\n\n<!-- end -->`)
    }
    if (process.env['UPDATE'] === '1') writeFileSync(at('own-protocol.md'), text)
    expect(read('own-protocol.md')).toBe(text)
  })

  it.runIf(FULL_SIZE)('compares the protocol with Raft, and gives it clients', async () => {
    const { verdict, services } = await studied('lease-beside-raft.yaml')
    expect(verdict).toBe('pass')
    const [own, raft] = services.map(({ failover }) => failover!.p50 / 1e6)
    expect(own).toBeGreaterThan(10)
    expect(own).toBeLessThan(12)
    expect(raft).toBeGreaterThan(1)
    expect(raft).toBeLessThan(2)
    expect((await studied('lease-clients.yaml')).verdict).toBe('pass')
  })

  it.runIf(FULL_SIZE)(
    'hunts for two holders, and finds them where clocks are worse than the lease allows for',
    async () => {
      expect((await studied('lease-hunt.yaml')).services[0].dual).toBe(0)
      const drifting = await studied('lease-hunt.yaml', text => text.replace('drift: 500ppm', 'drift: 100000ppm'))
      expect(drifting.services[0].dual).toBeGreaterThan(0)
    },
  )
})
