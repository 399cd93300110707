import { join } from 'node:path'
import {
  adviceFor,
  findTopics,
  explain as pageOf,
  pages,
  REMOVED_CODES,
  renderPage,
  suggest,
  terms,
  wrap,
} from '../../../base/diagnostics/index.js'
import { helpAt, keyUses, metrics } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { EXIT } from '../io.js'
import { exampleLine, exampleWithKey } from './explain-examples.js'
import { explainPlaceholder, isNamedPlaceholder } from './explain-placeholders.js'
import { exampleFor, searchManual } from './explain-search.js'

/** A key such as `timeout` has dozens of meanings. The shortest paths are the usual ones. */
const MOST_MEANINGS = 6
const MOST_PAGES = 3
const MOST_TOPICS = 2

const REMOVED =
  'Earlier versions reported this code, and their results may still have it. This version does not. Run the scenario again, because its verdict may have changed.'

/** Prints the meaning of a code, a key, a metric or a term, and where the manual speaks of it. Without words, lists all codes. */
export async function explain(words: readonly string[], environment: Environment): Promise<number> {
  if (words.length === 0) {
    environment.stdout.write(pages.map(page => `${page.code}  ${page.severity.padEnd(7)}  ${page.title}\n`).join(''))
    return EXIT.ok
  }
  const asked = words.join(' ')
  const removed = REMOVED_CODES.get(asked.toUpperCase())
  if (removed !== undefined) {
    environment.stdout.write(entry(`${asked.toUpperCase()}: ${removed}`, REMOVED))
    return EXIT.ok
  }
  const page = pageOf(asked)
  const parts = page === null ? await meaningsOf(asked, environment) : [renderPage(page)]
  const name = normalized(asked)
  const isOnlyPlaceholder = parts.length === 0 && isNamedPlaceholder(name)
  const isWords = page === null && !/^[a-z]\d+$/i.test(asked) && !isOnlyPlaceholder
  // `request-availability` and `high availability` only end as the placeholder of a part does.
  const mayBePlaceholder = isNamedPlaceholder(name) || (parts.length === 0 && !asked.includes(' '))
  const placeholder = mayBePlaceholder ? explainPlaceholder(name, environment.home) : null
  if (placeholder !== null) parts.push(placeholder)
  const isOfLanguage = parts.length > 0 && (LISTS.includes(name) || name.includes('.'))
  const all = isWords && !isOfLanguage ? await withTopics(parts, asked, environment) : parts
  if (all.length === 0) throw unknown(asked, environment)
  environment.stdout.write(all.join('\n'))
  return EXIT.ok
}

/** Adds the topics of that name, or else the manual. Topics that only share words with it come last, and say so. */
async function withTopics(meanings: readonly string[], asked: string, environment: Environment): Promise<string[]> {
  const { has, lacks, isExact } = findTopics(asked)
  const pageLine = (page: string): string => `    ${join(environment.home, 'docs', page.split('#')[0])}\n`
  const near = isExact ? '' : 'related: '
  const lacking = lacks.map(one => entry(`${near}not modelled: ${one.topic}`, adviceFor(one)) + pageLine('limits.md'))
  const existing = has.map(
    ({ names, write, page, example }) => entry(near + names.join(', '), write) + pageLine(page) + exampleLine(example),
  )
  const topics = [...lacking, ...existing].slice(0, MOST_TOPICS)
  // A key of one product may have the name of what others lack, so the lack must not be buried below it.
  if (isExact) return lacks.length > 0 ? [...topics, ...meanings] : [...meanings, ...topics]
  const most = meanings.length + topics.length === 0 ? MOST_PAGES : 1
  const sections = (await searchManual(environment, asked))
    .slice(0, most)
    .map(
      (one, i) =>
        `${entry(`manual: ${one.title}`, one.excerpt)}    ${one.path}\n${i === 0 ? exampleLine(exampleFor(environment, one)) : ''}`,
    )
  return meanings.length > 0 ? [...meanings, ...sections] : [...sections, ...topics]
}

/** People type `Error budget`, `error-budget` and `mtbf:`. */
const normalized = (name: string): string => name.toLowerCase().replace(/[ _]+/g, '-').replace(/:$/, '')

const entry = (title: string, text: string): string =>
  `${[...wrap(title, 80, 0), ...wrap(text, 76, 0).map(line => `    ${line}`)].join('\n')}\n`

/** The words that ask for all keys at the top of a file, and for all metrics. */
const LISTS = ['keys', 'metrics']

/** The keys of the map at a path; empty if it has none. */
function keysEntry(path: readonly string[]): string[] {
  const { keys } = helpAt(path)
  const title = path.length === 0 ? 'keys at the top of a file' : `keys of ${path.join('.')}`
  return keys.length === 0 ? [] : [entry(title, keys.map(({ key }) => key).join(', '))]
}

async function meaningsOf(asked: string, environment: Environment): Promise<string[]> {
  const name = normalized(asked)
  const lists =
    name === 'metrics' ? [entry('metrics', metrics.map(({ example }) => example.split('(')[0]).join(', '))] : []
  // A section is a map of names, and its keys are those of an entry.
  const steps = name === 'keys' ? [] : name.split('.')
  const inside = [...keysEntry(steps), ...(steps.length === 1 ? keysEntry([...steps, 'NAME']) : [])].slice(-1)
  // Nodes share their keys with zones and racks, and are what most people mean.
  const rank = (path: string): number => (path.startsWith('nodes.') ? 0 : 1)
  const uses = keyUses()
    .filter(({ path }) => endsWith(path, name))
    .sort((a, b) => rank(a.path) - rank(b.path))
  const keys = uses.filter((use, i) => uses.findIndex(({ description }) => description === use.description) === i)
  const [further] = keys.slice(MOST_MEANINGS)
  const example = keys.length === 0 ? undefined : await exampleWithKey(environment, keys[0])
  return [
    ...lists,
    ...(name === 'keys' ? inside : []),
    ...terms
      .filter(({ names }) => names.some(one => normalized(one) === name))
      .map(({ names, text }) => entry(names[0], text)),
    ...metrics
      .filter(metric => metric.name === name)
      .map(({ about, example }) => entry(`metric ${name}`, `${about}; for example \`${example}\``)),
    ...keys
      .slice(0, MOST_MEANINGS)
      .map(({ path, description }, i) => entry(`key ${path}`, description) + (i === 0 ? exampleLine(example) : '')),
    ...(name === 'keys' ? [] : inside),
    ...(further === undefined
      ? []
      : [
          entry(
            `${keys.length - MOST_MEANINGS} more`,
            `a longer path selects one: nines explain ${tailOf(further.path)}`,
          ),
        ]),
  ]
}

/** `nodes.NAME.mtbf` ends with `mtbf`, `nodes.mtbf` and `nodes.web.mtbf`. */
function endsWith(path: string, name: string): boolean {
  const keys = path.split('.')
  const asked = name.split('.')
  const fits = (own: readonly string[]): boolean =>
    asked.every((key, i) => isSameKey(own[own.length - asked.length + i], key))
  return fits(keys) || fits(keys.filter(key => key !== 'NAME'))
}

/** Products spell a key in many ways: `pre-vote`, `PreVote` and `pre_vote`. */
const isSameKey = (own: string | undefined, asked: string): boolean =>
  own === 'NAME' || (own !== undefined && normalized(own).replaceAll('-', '') === asked.replaceAll('-', ''))

const tailOf = (path: string): string => path.split('.').slice(-2).join('.')

function unknown(asked: string, environment: Environment): Error {
  if (/^[a-z]\d/i.test(asked)) {
    const codes = pages.map(({ code }) => code)
    const meant = suggest(asked.toUpperCase(), codes)
    const help = meant === null ? 'nines explain lists them' : `did you mean ${meant}?`
    return usageError(environment, `there is no code \`${asked}\``, help)
  }
  const meant = suggest(normalized(asked), [
    ...terms.flatMap(({ names }) => names.map(normalized)),
    ...metrics.map(({ name }) => name),
    ...keyUses().map(({ path }) => path.split('.').at(-1)!),
  ])
  const help =
    meant === null ? 'try a code such as S101, a key such as mtbf, or a term such as SLO' : `did you mean ${meant}?`
  return usageError(environment, `\`${asked}\` was not found among the codes, keys and terms, nor in the manual`, help)
}
