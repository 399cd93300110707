/** Finds what people mean by a word, among what the product has and what it leaves out. */
import { type LeftOut, leftOut } from './left-out.js'
import { type Topic, topics } from './topics.js'

const FILLERS =
  /^(a|an|and|are|do|does|for|how|i|in|is|my|of|on|or|the|to|what|with|two|three|second|several|multiple)$/

/** `cod` for `coding`, `codes` and `code`. */
export function stemsOf(text: string): string[] {
  const words = text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []
  const stemOf = (word: string): string => word.replace(/(?<=.{3})(ions?|ing|ies|ed|es|e|ys?|(?<!s)s)$/, '')
  return [...new Set(words.filter(word => !FILLERS.test(word)).map(stemOf))]
}

/** The links of a text of the manual become their words. */
export const withoutLinks = (text: string): string => text.replace(/\[([^\]]*)\](?:\[[^\]]*\]|\([^)]*\))?/g, '$1')

export interface FoundTopics {
  readonly has: readonly Topic[]
  readonly lacks: readonly LeftOut[]
  /** Whether the words are one of their names, and not just a part of one or more than one. */
  readonly isExact: boolean
}

/** The closest topics. One has a name with all the words asked for, or whose words are all among them. */
export function findTopics(asked: string): FoundTopics {
  // Products write `keepAliveTimeout` and `MaxConnectionAge`.
  const spellings = [asked, asked.replace(/(?<=[a-z])(?=[A-Z])/g, ' ')].map(stemsOf)
  // `keep-alive` and `keepalived` have the same stems, so the very letters of a name count for more.
  const rank = (name: string): number =>
    lettersIn(name) === lettersIn(asked) ? 2 : Math.max(...spellings.map(wanted => closeness(wanted, stemsOf(name))))
  const score = ({ names }: Topic | LeftOut): number => Math.max(...names.map(rank))
  const best = Math.max(...topics.map(score), ...leftOut.map(score))
  const isBest = (one: Topic | LeftOut): boolean => best > 0 && score(one) === best
  return { has: topics.filter(isBest), lacks: leftOut.filter(isBest), isExact: best >= 1 }
}

const lettersIn = (text: string): string => text.toLowerCase().replace(/[\s_-]/g, '')

function closeness(wanted: readonly string[], own: readonly string[]): number {
  if (wanted.length > 0 && wanted.join('') === own.join('')) return 1
  const common = wanted.filter(stem => own.includes(stem)).length
  return common > 0 && common === Math.min(own.length, wanted.length) ? common / Math.max(own.length, wanted.length) : 0
}

/** What to write instead, as a sentence. */
export const adviceFor = ({ instead }: LeftOut): string =>
  withoutLinks(instead).replace(/^./, first => first.toUpperCase())

/** One line for the help of an error; null unless the word is the name of a topic. */
export function topicHint(word: string): string | null {
  const { has, lacks, isExact } = findTopics(word)
  if (!isExact) return null
  const [lacking] = lacks
  if (lacking !== undefined) return `not modelled: ${lacking.topic}. ${adviceFor(lacking)}`
  const [{ write, example }] = has
  return `for this, write ${write}${example && `; \`nines init --from ${example}\` has an example`}`
}
