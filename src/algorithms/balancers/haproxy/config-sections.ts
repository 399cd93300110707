import { LineError } from '../at-line.js'
import type { Line } from './config-words.js'

export interface HaproxySection {
  readonly kind: string
  readonly name: string
  /** The name of its `defaults` section. */
  readonly from: string | undefined
  readonly number: number
  readonly lines: Line[]
}

/** Keywords that begin a section (`REGISTER_CONFIG_SECTION`), with those of later versions. */
const kinds = new Set([
  ...['global', 'defaults', 'frontend', 'backend', 'listen', 'peers', 'resolvers', 'userlist', 'mailers', 'ring'],
  ...['log-forward', 'http-errors', 'program', 'cache', 'fcgi-app', 'namespace_list'],
  ...['log-profile', 'crt-store', 'traces', 'acme'],
])

export function sectionsOf(lines: readonly Line[]): HaproxySection[] {
  const sections: HaproxySection[] = []
  for (const line of lines) {
    const { words, number } = line
    if (['.if', '.elif', '.else', '.endif'].includes(words[0])) {
      throw new LineError(number, `${words[0]} is not supported; keep only the lines that apply`)
    }
    if (!kinds.has(words[0])) {
      sections.at(-1)?.lines.push(line)
      continue
    }
    const rest = words.slice(1)
    const from = rest.indexOf('from', rest.length - 2)
    const isNamed = words[0] !== 'defaults' || from !== 0
    sections.push({
      kind: words[0],
      name: isNamed ? (rest[0] ?? '') : '',
      number,
      lines: [],
      from: from === -1 ? undefined : rest[from + 1],
    })
  }
  return sections
}

/**
 * The lines that apply to a section, those of its `defaults` first. A proxy uses the last `defaults` before it unless
 * it names another one. A `defaults` section inherits only if it names another one (`cfg_parse_listen`,
 * cfgparse-listen.c).
 */
export function inherited(sections: readonly HaproxySection[], section: HaproxySection): readonly Line[] {
  const { kind, from, number, lines } = section
  const defaults = sections.slice(0, sections.indexOf(section)).filter(one => one.kind === 'defaults')
  if (from === undefined) {
    const last = kind === 'defaults' ? undefined : defaults.at(-1)
    return last === undefined ? lines : [...inherited(sections, last), ...lines]
  }
  const base = defaults.find(({ name }) => name === from)
  if (base === undefined) throw new LineError(number, `there are no defaults ${from} before it`)
  return [...inherited(sections, base), ...lines]
}
