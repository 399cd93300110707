import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../support/sources.js'

/** Comments and pages name the component (client, leader, balancer) and use the words of the field. */
const avoided =
  /\b(whoever|nobody|somebody|anybody|anew|besides|com(?:es?|ing) by|came by|for want of|but for|reckon\w*)\b/gi

/** Idioms for *must be*, *is not*, *by default*, *start an election*, *reject* and *tolerate*. */
const idioms =
  /(?<!there )\b(?:is|are) no (?!longer\b|more\b|less\b)\w+|\bunless said\b|\bst(?:and|ood)s? for election\b|\bturned away\b|\b(?:bears?|borne)\b/gi

/** Strings come first, so that two slashes in a string begin no comment. */
const token = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`|\/\/.*|\/\*[\s\S]*?\*\//g

function commentsOf(source: string): string {
  const comments = [...source.matchAll(token)].map(([text]) => text).filter(text => text.startsWith('/'))
  // A phrase may go on in the next line.
  return comments.join('\n\n').replace(/\n *(?:\*|\/\/) /g, ' ')
}

const found = (text: string, words = avoided): string[] => [...text.matchAll(words)].map(([word]) => word.toLowerCase())

/** Files under a folder that end so, with their texts. */
function texts(folder: string, end: string): { path: string; text: string }[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith(end))
    .map(name => ({ path: `${folder}/${name}`, text: readFileSync(join(ROOT, folder, name), 'utf8') }))
}

describe('plain words', () => {
  const sources = texts('src', '.ts')
  const comments = sources.map(({ path, text }) => ({ path, text: commentsOf(text) }))
  const all = [
    ...sources,
    ...comments,
    ...texts('docs', '.md'),
    ...texts('docs', '.yaml'),
    ...texts('scenarios', '.yaml'),
    ...['README.md', 'scenarios/README.md'].map(path => ({ path, text: readFileSync(join(ROOT, path), 'utf8') })),
  ]

  it('stand in code, strings, comments, pages and scenarios', () => {
    const breaches = all.flatMap(({ path, text }) => found(text).map(word => `${path}: ${word}`))
    expect(breaches).toEqual([])
  })

  it('stand in comments in place of idioms', () => {
    const breaches = comments.flatMap(({ path, text }) => found(text, idioms).map(idiom => `${path}: ${idiom}`))
    expect(breaches).toEqual([])
  })

  it('are distinguished from longer phrases', () => {
    expect(found('a pair is no member; there is no pair, and it is no longer needed', idioms)).toEqual(['is no member'])
  })

  it('are told from words in strings, over line breaks', () => {
    expect(found(commentsOf("const a = 'nobody // nobody'"))).toEqual([])
    expect(found(commentsOf('/**\n * Empty but\n * for a leader.\n */'))).toEqual(['but for'])
  })
})
