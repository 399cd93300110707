import { describe, expect, it } from 'vitest'
import { decodeText } from '../../../src/base/diagnostics/index.js'

const utf16 = (text: string, order: 'le' | 'be') =>
  [...text].flatMap(character => {
    const code = character.charCodeAt(0)
    return order === 'le' ? [code & 0xff, code >> 8] : [code >> 8, code & 0xff]
  })

describe('bytes to text', () => {
  it.each([
    ['UTF-8', [...new TextEncoder().encode('Störung €')]],
    ['UTF-8 with a byte-order mark', [0xef, 0xbb, 0xbf, ...new TextEncoder().encode('Störung €')]],
    ['UTF-16 LE with a byte-order mark', [0xff, 0xfe, ...utf16('Störung €', 'le')]],
    ['UTF-16 BE with a byte-order mark', [0xfe, 0xff, ...utf16('Störung €', 'be')]],
    ['UTF-16 LE without one', utf16('Störung €', 'le')],
    ['UTF-16 BE without one', utf16('Störung €', 'be')],
  ])('%s', (_, bytes) => {
    expect(decodeText(Uint8Array.from(bytes))).toEqual({ ok: true, text: 'Störung €', codePage: null, line: 0 })
  })

  it('Windows-1252 is named, with the first line that told', () => {
    // `a`, a line break, then `ö€’™Ÿ` as Windows writes them.
    const bytes = Uint8Array.of(0x61, 0x0a, 0xf6, 0x80, 0x92, 0x99, 0x9f)
    expect(decodeText(bytes)).toEqual({ ok: true, text: 'a\nö€’™Ÿ', codePage: 'Windows-1252', line: 2 })
  })

  it.each([
    ['a byte that Windows-1252 does not have', [0x61, 0x0a, 0x81, 0x40], 'is not valid UTF-8 text (line 2)'],
    ['half a character of UTF-16', [0xff, 0xfe, 0x61], 'is not valid UTF-16 text'],
    ['a workbook', [0x50, 0x4b, 0x03, 0x04, 0x14], 'is a zip archive, as Excel workbooks are'],
    ['gzip', [0x1f, 0x8b, 0x08], 'is compressed by gzip'],
  ])('%s is refused', (_, bytes, why) => {
    expect(decodeText(Uint8Array.from(bytes))).toMatchObject({ ok: false, why })
  })
})

it.each([
  ['Chinese in GBK', [0xca, 0xfd, 0xbe, 0xdd, 0xbf, 0xe2], { text: '数据库', codePage: 'GBK', isDoubtful: true }],
  ['Russian in Windows-1251', [0xe1, 0xe0, 0xe7, 0xe0], { codePage: 'Windows-1252', isDoubtful: true }],
  ['German', [0x47, 0x72, 0xf6, 0xdf, 0x65], { text: 'Größe', codePage: 'Windows-1252' }],
])('the code page of %s is named, with a doubt unless it is western', (_, bytes, expected) => {
  const found = decodeText(Uint8Array.from(bytes))
  expect(found).toMatchObject(expected)
  expect(found.isDoubtful).toBe(expected.isDoubtful)
})
