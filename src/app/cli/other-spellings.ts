/** Command lines that other programs accept, and for which commander has no suggestion. */
import { operand, shellCommand } from '../../base/diagnostics/index.js'

const FORMATS: Readonly<Record<string, string>> = {
  json: '--format json',
  csv: '--format csv',
  junit: '--format junit',
  markdown: '--format markdown',
  md: '--format markdown',
  html: '-o report.html',
}

/** Commander's message with what was probably meant. It has the offending word in quotes. */
export function withMeant(message: string, args: readonly string[]): string {
  const refused = args.find(word => message.includes(`'${word}'`)) ?? ''
  const format = refused.slice(2)
  const meant =
    refused.startsWith('--') && Object.hasOwn(FORMATS, format)
      ? FORMATS[format]
      : refused === args[0] && /\.(ya?ml|json)$/i.test(refused) && shellCommand(['nines', 'run', operand(refused)])
  return meant ? `${message.split('\n')[0]}\n(Did you mean ${meant}?)\n` : message
}
