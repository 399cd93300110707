import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { sha256 } from '../../../src/base/numerics/index.js'

it('equals the SHA-256 of OpenSSL for every length around the padding, and for a megabyte', () => {
  for (const length of [...Array(260).keys(), 1_000_003]) {
    const message = Uint8Array.from({ length }, (_, i) => Math.imul(i + length, 2654435761) >>> 24)
    expect(Buffer.from(sha256(message)).toString('hex')).toBe(createHash('sha256').update(message).digest('hex'))
  }
})
