import { explain as pageOf, pages, renderPage, suggest, terms, wrap } from '../../../base/diagnostics/index.js'
import { keyUses, metrics } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { EXIT } from '../io.js'
import { explainPlaceholder, isNamedPlaceholder } from './explain-placeholders.js'
import { searchManual } from './explain-search.js'
import { textbookTerms } from './explain-terms.js'

/** A key such as `timeout` has dozens of meanings. The shortest paths are the usual ones. */
const MOST_MEANINGS = 6
const MOST_PAGES = 3

/** Prints the meaning of a code, a key, a metric or a term, and where the manual speaks of it. Without words, lists all codes. */
export async function explain(words: readonly string[], environment: Environment): Promise<number> {
  if (words.length === 0) {
    environment.stdout.write(pages.map(page => `${page.code}  ${page.severity.padEnd(7)}  ${page.title}\n`).join(''))
    return EXIT.ok
  }
  const asked = words.join(' ')
  const page = pageOf(asked)
  const parts = page === null ? meaningsOf(asked) : [renderPage(page)]
  const name = normalized(asked)
  const isOnlyPlaceholder = parts.length === 0 && isNamedPlaceholder(name)
  const isWords = page === null && !/^[a-z]\d+$/i.test(asked) && !isOnlyPlaceholder
  // `request-availability` and `high availability` only end as the placeholder of a part does.
  const mayBePlaceholder = isNamedPlaceholder(name) || (parts.length === 0 && !asked.includes(' '))
  const placeholder = mayBePlaceholder ? explainPlaceholder(name, environment.home) : null
  if (placeholder !== null) parts.push(placeholder)
  const rows = isWords ? await textbookTerms(environment, asked) : []
  for (const { names, write, path, example } of rows)
    parts.push(`${entry(names, write)}    ${path}\n${example && `    example: nines init --from ${example}\n`}`)
  const found = isWords && rows.length === 0 ? await searchManual(environment, asked) : []
  for (const { title, excerpt, path } of found.slice(0, parts.length === 0 ? MOST_PAGES : 1))
    parts.push(`${entry(`manual: ${title}`, excerpt)}    ${path}\n`)
  if (parts.length === 0) throw unknown(asked, environment)
  environment.stdout.write(parts.join('\n'))
  return EXIT.ok
}

/** People type `Error budget`, `error-budget` and `mtbf:`. */
const normalized = (name: string): string => name.toLowerCase().replace(/[ _]+/g, '-').replace(/:$/, '')

const entry = (title: string, text: string): string =>
  `${[...wrap(title, 80, 0), ...wrap(text, 76, 0).map(line => `    ${line}`)].join('\n')}\n`

function meaningsOf(asked: string): string[] {
  const name = normalized(asked)
  // Nodes share their keys with zones and racks, and are what most people mean.
  const rank = (path: string): number => (path.startsWith('nodes.') ? 0 : 1)
  const uses = keyUses()
    .filter(({ path }) => endsWith(path, name))
    .sort((a, b) => rank(a.path) - rank(b.path))
  const keys = uses.filter((use, i) => uses.findIndex(({ description }) => description === use.description) === i)
  const [further] = keys.slice(MOST_MEANINGS)
  return [
    ...terms
      .filter(({ names }) => names.some(one => normalized(one) === name))
      .map(({ names, text }) => entry(names[0], text)),
    ...metrics
      .filter(metric => metric.name === name)
      .map(({ about, example }) => entry(`metric ${name}`, `${about}; for example \`${example}\``)),
    ...keys.slice(0, MOST_MEANINGS).map(({ path, description }) => entry(`key ${path}`, description)),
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
  const [keys, asked] = [path.split('.'), name.split('.')]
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
