import { basename, dirname } from 'node:path'
import { operand } from '../../base/diagnostics/index.js'
import type { Files } from './environment.js'

/** The sorted names of the files that fit the last part of a path, in which a star is any text. */
export async function matchingNames(files: Files, path: string, nocase = false): Promise<string[]> {
  // Brackets and braces are common in the names of files.
  const matches = (await import('picomatch')).default(basename(path).replace(/[()[\]{}!]/g, '\\$&'), { nocase })
  return (await files.list(dirname(path))).filter(name => matches(name)).sort()
}

/** Replaces patterns by their files, which the shells of Windows leave to the program. Case does not matter there. A word without a match stays. */
export async function expandPatterns(files: Files, args: readonly string[]): Promise<string[]> {
  const expanded = args.map(async (word, i) => {
    // The shell has removed the quotes that would protect a seed, the product sign of `calc`, or its `--down 5*`.
    const isText = args[i - 1] === '--seed' || (args.slice(0, i).includes('calc') && !/\.[a-z]+$/i.test(word))
    if (isText || !/\*[^\\/]*$/.test(word)) return [word]
    // The command itself reports a path that cannot be read.
    const names = await matchingNames(files, word, true).catch(() => [])
    const folder = word.slice(0, -basename(word).length)
    return names.length === 0 ? [word] : names.map(name => operand(folder + name))
  })
  return (await Promise.all(expanded)).flat()
}
