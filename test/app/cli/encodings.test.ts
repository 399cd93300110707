import { describe, expect, it } from 'vitest'
import { fake, nines } from './fake-environment.js'

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')
const latin1 = (text: string) => Buffer.from(text, 'latin1')

/** Runs a command on files of these bytes. */
async function onBytes(command: string, files: Readonly<Record<string, Uint8Array>>) {
  const on = fake()
  const bytes = (path: string) => files[path]
  const environment = {
    ...on.environment,
    files: { ...on.environment.files, read: async (path: string) => bytes(path), readNow: bytes },
  }
  const code = await nines(command, { ...on, environment })
  return { code, out: on.out(), err: on.err() }
}

const scenario = (column: string) => `version: 1
name: Läden
horizon: 1y
nodes: { web: { mtbf: 999h, mttr: { empirical: { csv: dauer.csv, column: ${column}, unit: h } } } }
services: { site: { on: web } }
expect: [ availability(site) >= 99.89% ]
`
const tree = (encoding: string) => `<?xml version="1.0" encoding="${encoding}"?>
<opsa-mef><define-fault-tree name="Störung"><define-gate name="top"><or><event name="a"/><event name="b"/></or></define-gate>
<define-basic-event name="a"><float value="0.5"/></define-basic-event>
<define-basic-event name="b"><float value="0.5"/></define-basic-event></define-fault-tree></opsa-mef>`

describe('files as Windows saves them', () => {
  it('are scenarios and CSV files in UTF-16', async () => {
    const csv = 'Störung;Ort\r\n0,5;Köln\r\n1,5;Ulm\r\n'
    const wide = await onBytes('solve a.yaml -q', { 'a.yaml': utf16(scenario('Störung')), 'dauer.csv': utf16(csv) })
    expect(wide).toMatchObject({ code: 0, err: '' })
    expect(wide.out).toContain('Läden')
  })

  it.each([
    ['Störung;Ort\n0,5;Ulm\n1,5;Ulm\n', 'Störung', 2],
    ['Dauer;Größe\n0,5;groß\n1,5;klein\n', 'Dauer', 0],
    ['Dauer;Ort\n0,5;Ulm\n1,5\u00a0h;Ulm\n', 'Dauer', 2],
  ])('are CSV files in an old code page, if what is used is ASCII: %j', async (csv, column, code) => {
    const found = await onBytes('solve a.yaml -q', { 'a.yaml': utf16(scenario(column)), 'dauer.csv': latin1(csv) })
    expect([found.code, found.err.includes('save the file as UTF-8')]).toEqual([code, code === 2])
  })

  it.each([
    ['a note that is not used', 'start,end,owner', 'Müller', 0],
    ['a cause', 'start,end,cause', 'Störung', 2],
    ['the name of a column', 'start,end,Priorität', '1', 2],
  ])('are incidents in an old code page, with such a byte in %s', async (_, header, cell, code) => {
    const rows = ['01', '05', '09'].map(month => `2025-${month}-03 10:00,2025-${month}-03 11:00,${cell}\n`)
    const found = await onBytes('calc history a.csv', { 'a.csv': latin1(`${header}\n${rows.join('')}`) })
    expect([found.code, found.err.includes('save the file as UTF-8')], found.err).toEqual([code, code === 2])
  })

  it('are histories, whose values must not look equal for a byte that is not valid', async () => {
    const events = [
      ['invoke', 'write', 'ä'],
      ['ok', 'write', 'ä'],
      ['invoke', 'read', null],
      ['ok', 'read', 'ö'],
    ]
    const text = events.map(([type, f, value]) => JSON.stringify({ process: 0, type, f, value })).join('\n')
    expect((await onBytes('check h.jsonl', { 'h.jsonl': utf16(text) })).code).toBe(1)
    expect(await onBytes('check h.jsonl', { 'h.jsonl': latin1(text) })).toMatchObject({
      code: 2,
      err: expect.stringContaining('save the file as UTF-8'),
    })
  })

  it('are scenarios with an old code page in a comment', async () => {
    const text = 'version: 1\nname: a # für alle\nhorizon: 1y\nnodes: { a: {} }\nservices: { s: { on: a } }\n'
    expect((await onBytes('validate a.yaml', { 'a.yaml': latin1(text) })).code).toBe(0)
    expect((await onBytes('validate a.yaml', { 'a.yaml': Buffer.from(text, 'utf16le') })).err).toContain('byte-order')
  })

  it('are told apart from what is no text', async () => {
    const zip = Uint8Array.of(0x50, 0x4b, 0x03, 0x04, 0x14, 0x00)
    const { code, err } = await onBytes('validate a.yaml', { 'a.yaml': utf16(scenario('x')), 'dauer.csv': zip })
    expect(code).toBe(2)
    expect(err.replace(/\s+/g, ' ')).toContain('cannot read `dauer.csv`: it is a zip archive, as Excel workbooks are')
    const old = await onBytes('validate a.yaml', { 'a.yaml': latin1(scenario('x')) })
    expect(old).toMatchObject({ code: 2, err: expect.stringContaining('not valid UTF-8\n --> a.yaml:2:7') })
  })

  it('are tiers', async () => {
    const tiers = utf16('per: month\r\ntiers:\r\n  - { below: 99.9%, credit: 10% }\r\n')
    expect(await onBytes('calc credit 99.5% --tiers t.yaml', { 't.yaml': tiers })).toMatchObject({
      ...{ code: 0, err: '' },
      out: expect.stringContaining('10% of the bill'),
    })
  })

  it('are fault trees', async () => {
    const plain = await onBytes('solve t.xml', { 't.xml': Buffer.from(tree('utf-8')) })
    expect(plain).toMatchObject({ code: 0, out: expect.stringContaining('0.75') })
    expect(await onBytes('solve t.xml', { 't.xml': utf16(tree('utf-16')) })).toEqual(plain)
    expect(await onBytes('solve t.xml', { 't.xml': latin1(tree('ISO-8859-1')) })).toMatchObject({
      code: 2,
      err: expect.stringContaining('save the file as UTF-8'),
    })
  })
})
