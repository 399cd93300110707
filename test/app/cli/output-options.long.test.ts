import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

const files = { 'one.yaml': server(), 'history.jsonl': '{"process":0,"type":"invoke","f":"read","value":null}\n' }

describe('the extension of -o', () => {
  it.each([
    ['run one.yaml', 'r.json', 'json'],
    ['run one.yaml', 'R.JSON', 'json'],
    ['run one.yaml', 'r.csv', 'csv'],
    ['run one.yaml', 'r.md', 'markdown'],
    ['run one.yaml', 'r.xml', 'junit'],
    ['run one.yaml', 'r.txt', 'text'],
    ['run one.yaml', 'v1.json/result', 'text'],
    ['solve one.yaml', 'r.Markdown', 'markdown'],
    ['solve one.yaml', 'r.json', 'json'],
    ['compare one.yaml --vary mttr=1h,2h', 'r.md', 'markdown'],
    ['trace one.yaml --trial 1', 'r.json', 'json'],
    ['trace one.yaml --trial 1', 'r.svg', 'svg'],
    ['check history.jsonl --model register', 'r.json', 'json'],
  ])('in `%s -o %s` chooses %s', async (command, file, format) => {
    const on = folder(files)
    await on.nines(`${command} -o ${file}`)
    const { out } = await on.nines(`${command} --format ${format}`)
    expect(out).not.toBe('')
    expect(on.files[file]).toBe(out)
  })

  it.each(['run', 'solve', 'trace'])('chooses a web page in `%s`, which may be light', async command => {
    const on = folder(files)
    await on.nines(`${command} one.yaml --light -o r.HTM`)
    expect(on.files['r.HTM']).toMatch(/^<!doctype html>/i)
  })

  it('yields to --format, also to that of text', async () => {
    const on = folder(files)
    await on.nines('solve one.yaml --format text -o r.csv')
    expect(on.files['r.csv']).toBe((await on.nines('solve one.yaml')).out)
  })

  it.each([
    ['solve absent.yaml -o r.csv', '.json, .md, .html or .txt, or add --format'],
    ['run absent.yaml -o r.PDF', '.json, .md, .xml, .csv, .html or .txt, or add --format'],
    ['compare absent.yaml -o r.xml', '.json, .md, .csv, .html or .txt, or add --format'],
    ['check absent.yaml -o r.svg', '.json, .md, .xml, .html or .txt, or add --format'],
    ['report absent.json -o r.json', '.html or .txt'],
    ['print absent.yaml -o r.json', '.yaml, .svg, .mmd or .txt, or add --format'],
  ])('is refused in `%s` before a file is read', async (line, names) => {
    const { code, err } = await folder({}).nines(line)
    expect([code, ...err.split('\n')]).toEqual([
      2,
      expect.stringContaining('writes no .'),
      `  = help: end the name with ${names}`,
      '',
    ])
  })
})

describe('outputs', () => {
  it.each([
    'run one.yaml --trace ./a -o a',
    'check one.yaml --story a -o a',
    'compare one.yaml --save-baseline a -o a',
  ])('of `%s` must be different files', async line => {
    expect(await folder(files).nines(line)).toMatchObject({ code: 2, err: expect.stringContaining('the same file') })
  })

  it.each(['run one.yaml --dry-run', 'trace one.yaml --trial 1'])('of `%s` have no colours in a file', async line => {
    const on = folder(files)
    await on.nines(`${line} -o a`, { tty: true })
    expect(on.files.a).not.toContain('\u001b')
  })
})
