import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { operand, shellCommand } from '../../src/results/index.js'
import { needShell } from '../support/abilities.js'

/** What a shell makes of a command line. Without a locale, bash knows as few escapes as that of macOS. */
function readWords(shell: string, line: string): string[] {
  const env = { ...process.env, LC_ALL: 'C' }
  return execFileSync(shell, { input: `printf '%s\\0' ${line}`, env, encoding: 'utf8' })
    .split('\0')
    .slice(0, -1)
}

describe('a command to copy', () => {
  it('leaves plain words alone', () => {
    expect(shellCommand(['nines', 'run', 'a/b.yaml', '--seed', 'x-1'])).toBe('nines run a/b.yaml --seed x-1')
  })

  it.each(['a b', 'a,b', 'sub\\shop.yaml', "it's", '@a', '-a.b'])('gives %s the quotes that all shells know', word => {
    expect(shellCommand([word])).toBe(`"${word}"`)
  })

  it.each(['a!b', 'a“b', '$a', 'a\\'])('gives %s single quotes, because a shell would act on it in others', word => {
    expect(shellCommand([word])).toBe(`'${word}'`)
  })

  it.for(['bash', 'zsh'])('gives %s the same words again, whatever is in them', (shell, context) => {
    needShell(context, shell)
    const words = [
      'nines',
      "it's",
      'a b',
      '',
      '$HOME',
      '`id`',
      '"',
      '\\',
      '*',
      '=ls',
      'a\\b',
      '\\\\a',
      "it's $5",
      '東京',
      'a\nb',
      'bell\u0007ab',
      '\u202e',
      "\u001b'\\",
    ]
    expect(readWords(shell, shellCommand(words))).toEqual(words)
  })

  it('holds nothing that a terminal obeys', () => {
    expect(shellCommand(['\u001b[31m', '\u202e', '\r\n'])).toMatch(/^[\x20-\x7e]*$/)
  })

  it('does not let a file be read as an option', () => {
    expect(operand('-x.yaml')).toBe('./-x.yaml')
    expect(operand('-')).toBe('-')
  })
})
