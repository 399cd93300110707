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
  it('are scenarios in UTF-16 and CSV files in UTF-16 or Windows-1252', async () => {
    const csv = 'Störung;Ort\r\n0,5;Köln\r\n1,5;Ulm\r\n'
    const wide = await onBytes('solve a.yaml -q', { 'a.yaml': utf16(scenario('Störung')), 'dauer.csv': utf16(csv) })
    expect(wide).toMatchObject({ code: 0, err: '' })
    expect(wide.out).toContain('Läden')
    const narrow = await onBytes('solve a.yaml -q', { 'a.yaml': utf16(scenario('Störung')), 'dauer.csv': latin1(csv) })
    expect(narrow).toMatchObject({ code: 0, out: wide.out })
    expect(narrow.err).toMatch(/^warning\[S125\]: `dauer.csv` is not UTF-8 and is read as `Windows-1252`/)
  })

  it('are told apart from what is no text', async () => {
    const zip = Uint8Array.of(0x50, 0x4b, 0x03, 0x04, 0x14, 0x00)
    const { code, err } = await onBytes('validate a.yaml', { 'a.yaml': utf16(scenario('x')), 'dauer.csv': zip })
    expect(code).toBe(2)
    expect(err.replace(/\s+/g, ' ')).toContain('cannot read `dauer.csv`: it is a zip archive, as Excel workbooks are')
    const old = await onBytes('validate a.yaml', { 'a.yaml': latin1(scenario('x')) })
    expect(old).toMatchObject({ code: 2, err: expect.stringContaining('`a.yaml` is not valid UTF-8 text (line 2)') })
  })

  it('are tiers', async () => {
    const tiers = utf16('per: month\r\ntiers:\r\n  - { below: 99.9%, credit: 10% }\r\n')
    expect(await onBytes('calc credit 99.5% --tiers t.yaml', { 't.yaml': tiers })).toMatchObject({
      ...{ code: 0, err: '' },
      out: expect.stringContaining('10% of the bill'),
    })
  })

  it('are fault trees, which may name their code page', async () => {
    const plain = await onBytes('solve t.xml', { 't.xml': Buffer.from(tree('utf-8')) })
    expect(plain).toMatchObject({ code: 0, out: expect.stringContaining('0.75') })
    expect(await onBytes('solve t.xml', { 't.xml': utf16(tree('utf-16')) })).toEqual(plain)
    expect(await onBytes('solve t.xml', { 't.xml': latin1(tree('ISO-8859-1')) })).toEqual(plain)
    expect(await onBytes('solve t.xml', { 't.xml': latin1(tree('windows-1251')) })).toMatchObject({ code: 2 })
  })
})
