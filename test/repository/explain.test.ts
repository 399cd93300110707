import { describe, expect, it } from 'vitest'
import {
  type CodePage,
  type Example,
  explain,
  makeSource,
  type Problem,
  pages,
  renderPage,
} from '../../src/base/diagnostics/index.js'
import { decodeScenario, loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { readOpenPsa } from '../../src/solve/open-psa/index.js'
import { played } from '../app/cli/transcript.js'
import { everyNth } from '../support/costly.js'

const needed = {
  version: 'version: 1',
  name: 'name: an example',
  horizon: 'horizon: 10y',
  nodes: 'nodes: { web: { mtbf: 60d, mttr: 5m } }',
}

/** An example with the keys that every scenario needs. */
function complete(example: Example): string {
  if (example.whole) return example.text
  const missing = Object.entries(needed).filter(([key]) => !new RegExp(`^${key}:`, 'm').test(example.text))
  return [...missing.map(([, line]) => line), example.text].join('\n')
}

async function problemsOf(example: Example, code: string): Promise<readonly Problem[]> {
  if (code.startsWith('F')) return (await readOpenPsa([makeSource('tree.xml', example.text)])).problems
  const decoded = decodeScenario(new TextEncoder().encode(complete(example)), 'example.yaml')
  if (!decoded.ok) return [decoded.problem]
  const files = new Map(Object.entries(example.files ?? {}))
  return loadScenario(decoded.text, 'example.yaml', {
    readFile: path => (files.has(path) ? { file: path, text: files.get(path)! } : { reason: 'no such file' }),
  }).problems
}

type Shown = CodePage & { readonly wrong: Example; readonly right: Example }

const withExamples = pages.filter((page): page is Shown => page.wrong !== null)

/** Pages of expressions are tested in test/solve/calculator/expression. */
const examples = withExamples.filter(({ code }) => /^[FS]/.test(code))

/** What the command line says of an example that has to be run or solved. */
async function ran({ text }: Example, code: string): Promise<string> {
  const command = code >= 'R420' && !/^R(48[07]|516|53[47-9]|54[0459]|555|571)/.test(code) ? 'solve' : 'run'
  const files = { 'example.yaml': complete({ text }) }
  return played(`$ nines ${command} example.yaml --details`, files, {
    runStudy: (scenario, options) => runStudy(scenario, { ...options, workers: 1 }),
  })
}

describe('every code has a page whose examples are true', () => {
  it.each(examples)('$code is raised by its wrong example alone', async ({ code, severity, wrong }) => {
    const problems = await problemsOf(wrong, code)
    expect(problems.map(p => p.code)).toContain(code)
    expect(problems.find(p => p.code === code)?.severity).toBe(severity)
    expect(problems.filter(p => p.severity === 'error' && p.code !== code)).toEqual([])
  })

  it.each(examples)('$code is not raised by its right example, nor is any other', async ({ code, right }) => {
    expect(await problemsOf(right, code)).toEqual([])
  })

  it.each(
    everyNth(
      3,
      withExamples.filter(({ code }) => code.startsWith('R')),
    ),
  )('$code comes with one of its examples alone', async ({ code, severity, wrong, right }) => {
    expect(await ran(wrong, code)).toContain(`${severity}[${code}]`)
    expect(await ran(right, code)).not.toContain(code)
  })

  it('examples are printed as they were read', () => {
    for (const { code, wrong, right } of withExamples) {
      const page = renderPage(explain(code)!).replaceAll('\n    ', '\n')
      for (const { text, inWords = text } of [wrong, right]) expect(page).toContain(`\n\n${inWords.trimEnd()}\n`)
    }
  })

  it('codes without examples are those of comparisons and side runs, and those that no short file raises', () => {
    expect(
      pages
        .filter(
          page =>
            page.wrong === null &&
            !/^(R43|R44[26-9]|R45[01]|R46[45]|R478|R50[3489]|R510|R53[0-256]|R54[2367]|R550|R56[0-4]|R570|S13[36-9]|S14|S24|S27)/.test(
              page.code,
            ),
        )
        .map(page => page.code),
    ).toEqual(
      // Deep or large fault trees and services, a flag, overload, stored trials, a note on every answer, comparisons, a file of arrivals, a mistake of the program.
      [
        'F603',
        'F621',
        'R409',
        'R411',
        'R419',
        'R420',
        'R421',
        'R441',
        'R452',
        'R533',
        'R548',
        'R552',
        'R553',
        'R554',
        'R556',
        'S228',
        'S353',
        'X900',
      ],
    )
  })

  it('codes are unique and in order', () => {
    const codes = pages.map(page => page.code)
    expect(codes).toEqual([...new Set(codes)].sort())
  })

  it('a code is found in any case, and its page fits 80 columns', () => {
    expect(explain('s101')?.title).toBe('unknown key')
    expect(explain('S999')).toBeNull()
    expect(renderPage(explain('S101')!)).toMatchInlineSnapshot(`
      "error[S101]: unknown key

      Every map has a fixed set of keys, so a misspelt key is an error. A key that is
      close to a known one is read as that key, so that the rest of the file can be
      checked.

      Wrong:

          nodes: { web: { mtfb: 60d, mttr: 5m } }

      Right:

          nodes: { web: { mtbf: 60d, mttr: 5m } }
      "
    `)
    for (const page of pages) {
      const prose = renderPage(page)
        .split('\n')
        .filter(line => !line.startsWith('    '))
      expect(Math.max(...prose.map(line => line.length))).toBeLessThanOrEqual(80)
    }
  })
})
