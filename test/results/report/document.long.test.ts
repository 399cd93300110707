import { describe, expect, it } from 'vitest'
import { displayWidth } from '../../../src/base/diagnostics/index.js'
import type { Report } from '../../../src/results/report/document/blocks.js'
import { toHtml } from '../../../src/results/report/document/to-html.js'
import { toMarkdown } from '../../../src/results/report/document/to-markdown.js'
import { toText } from '../../../src/results/report/document/to-text.js'
import { html } from '../../../src/results/report/drawing/markup.js'
import { fenced } from '../../../src/results/report/format/escape.js'
import { importsOf, sourcesUnder, targetOf } from '../../support/sources.js'

const WRITERS = { text: toText, markdown: toMarkdown, html: report => html`${toHtml(report)}`.text }

/** A report with every kind of block. `word` gives each of its strings. */
function everything(word: () => string): Report {
  const table = () => ({ titles: [word(), word()], rows: [[word(), word()]] })
  const fact = () => ({ label: word(), value: word(), aside: word() })
  return {
    headline: { verdict: 'fail', name: word(), answer: word(), how: word(), lines: [{ text: word() }] },
    summary: [
      { kind: 'incomplete', text: word() },
      {
        kind: 'expectations',
        valueTitle: '',
        rows: [{ verdict: 'fail', text: word(), name: word(), value: word(), why: word() }],
      },
      { kind: 'list', items: [word()] },
      { kind: 'table', title: word(), words: 'all', ...table() },
    ],
    details: [
      {
        name: word(),
        aside: word(),
        blocks: [
          { kind: 'facts', facts: [fact()] },
          { kind: 'table', ...table() },
          { kind: 'ranking', ...table(), asides: [word()], remarks: [word()] },
        ],
      },
    ],
    notes: [{ code: word(), severity: 'note', message: word() }],
    method: [fact()],
    reproduce: 'nines run',
  }
}

describe.each(Object.entries(WRITERS))('a report as %s', (format, write) => {
  it('has every string of its blocks', () => {
    const words: string[] = []
    const written = write(everything(() => words[words.push(`(${words.length})`) - 1]))
    expect(words.filter(word => !written.includes(word))).toEqual([])
  })

  it('escapes every string', () => {
    const written = write(everything(() => '<i>\u001b'))
    expect(written).not.toContain('\u001b')
    if (format !== 'text') expect(written).not.toMatch(/(?<!\\)<i>/)
  })

  it('leaves out sections and tables without content', () => {
    const empty = { kind: 'table', title: 'unused', titles: ['unused'], rows: [] } as const
    const details = [{ name: 'unused', blocks: [false, empty, { kind: 'facts', facts: [] }] }] as const
    expect(write({ headline: { verdict: null, name: 'x' }, summary: [empty], details })).not.toContain('unused')
  })
})

it.each([undefined, [1, 0.5]])('a ranking with long names and the shares %s fits 80 columns', shares => {
  const rows = ['超'.repeat(50), 'long name '.repeat(20)].map(name => [name, '100%', '2,907,342', '1.0e19'])
  const ranking = { kind: 'ranking', titles: ['events', 'critical', 'if true ×', 'if never 1/'], rows, shares } as const
  const lines = toText({ headline: { verdict: null, name: 'x' }, summary: [ranking] }).split('\n')
  expect(lines.filter(line => displayWidth(line) > 80)).toEqual([])
  expect(lines.filter(line => line.includes('2,907,342'))).toHaveLength(2)
})

it('a block of code keeps its lines, and none of them ends it', () => {
  expect(fenced(['a', '```', 'b\nc'], 'text')).toBe('````text\na\n```\nb c\n````')
})

describe('the folders of reports', () => {
  const ORDER = 'format drawing document run solve compare calc trace histories check system timeline html'.split(' ')
  const folderOf = (path: string) => /^src\/results\/report\/([^/]+)\//.exec(path)?.[1]
  const imports = sourcesUnder('src/results/report').flatMap(file =>
    importsOf(file).map(({ specifier }) => [file.path, targetOf(file.path, specifier) ?? specifier]),
  )

  it('import only earlier ones', () => {
    const pairs = imports.map(pair => pair.map(folderOf)).filter(pair => !pair.includes(undefined))
    expect(pairs.filter(([from, to]) => !ORDER.slice(0, ORDER.indexOf(from) + 1).includes(to))).toEqual([])
  })

  it('keep the code for HTML, which the package has only in bundles, out of the other formats', () => {
    const isHtml = (path: string) => /\/report\/(drawing\/|html\/|system\/|timeline\/|document\/.*html)|^d3-/.test(path)
    expect(imports.filter(([from, to]) => isHtml(to) && !isHtml(from))).toEqual([])
  })
})
