/** Names that the product also uses, as keys, in its messages, or as properties of every object. */
import { SeedTree } from '../../../../src/base/random/index.js'
import { Streams } from '../../../../src/simulate/cluster/world/streams.js'
import { diceOf } from '../dice.js'

/** One of these is in every renamed file. */
const LIKELIEST = ['shards', 'crash', 'failover', 'too-large', 'constructor']

const OTHERS = [
  ...['toString', 'valueOf', 'length', 'prototype', 'load', 'repair', 'errors', 'network', 'power', 'pause'],
  ...['standby', 'replicas', 'reads', 'leader', 'quorum', 'crew', 'planned', 'maintenance', 'operations', 'faults'],
  ...['autoscaler', 'restore', 'timeout', 'unknown', 'pass', 'fail', 'exact', 'other', 'people', 'service', 'trial'],
]

const namesIn = (file, parts): string[] => [...new Set(parts.flatMap(part => Object.keys(file[part] ?? {})))]

/** The new name of each of these parts. Services come first, because most messages name them. */
export function drawOwnWords(file, parts: readonly string[]): Map<string, string> {
  const dice = diceOf(file.name, 1)
  const words = new Map()
  for (const name of namesIn(file, parts)) {
    const isFree = (word: string) => ![...words.values()].includes(word)
    const likeliest = LIKELIEST.filter(isFree)
    const isLikely = likeliest.length > 0 && (words.size === 0 || dice.chance(0.5))
    const free = isLikely ? likeliest : OTHERS.filter(isFree)
    if (free.length > 0) words.set(name, dice.pick(...free))
  }
  return words
}

/** Names that contain all the likeliest words, for code that searches a sentence for one of them. */
export function joinOwnWords(file, parts: readonly string[]): Map<string, string> {
  return new Map(namesIn(file, parts).map((name, i) => [name, `${LIKELIEST.join('-')}-n${i}`]))
}

/** A function that replaces whole words in a text. */
export function replacing(words: ReadonlyMap<string, string>) {
  const pattern = new RegExp(`\\b(${[...words.keys()].join('|')})\\b`, 'g')
  return (text: string): string => text.replace(pattern, word => words.get(word))
}

/**
 * Random streams have the names of the parts, so a renamed file has other trials. While `work` runs, each new name
 * stands for the old one in the name of every stream. Both files then get the same draws.
 */
export async function withSameDraws(words: ReadonlyMap<string, string>, work) {
  const restored = replacing(new Map([...words].map(([name, word]) => [word, name])))
  const { branch, stream } = SeedTree.prototype
  const { name } = Streams.prototype
  const withPath = method =>
    function (...path) {
      return method.apply(this, path.map(restored))
    }
  Object.assign(SeedTree.prototype, { branch: withPath(branch), stream: withPath(stream) })
  Streams.prototype.name = function (path) {
    return name.call(this, path.map(restored))
  }
  try {
    return await work()
  } finally {
    Object.assign(SeedTree.prototype, { branch, stream })
    Streams.prototype.name = name
  }
}
