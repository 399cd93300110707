import { describe, expect, it } from 'vitest'
import { isCommandLine } from '../../support/command-lines.js'
import { transcript } from './transcript.js'

describe('nines calc detector', () => {
  it('prints what its transcript says, within 80 columns except in Markdown', async () => {
    const { recorded, actual } = await transcript('calc-detector', { 'pings.csv': 'latency\n1\n2\n2\n3\n250\n' })
    expect(actual).toBe(recorded)
    const lines = actual.split('# Markdown')[0].split('\n')
    expect(lines.filter(line => !isCommandLine(line) && line.replace(/^! /, '').length > 80)).toEqual([])
  })
})
