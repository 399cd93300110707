import { type Directive, directivesOf } from '../../../algorithms/balancers/config-files/index.js'
import { type SourceText, words } from '../../../base/diagnostics/index.js'
import { placeOfLine, Rejection, rejectTemplate, syntaxErrorIn } from '../place.js'
import type { FindFiles, System } from '../system.js'
import type { WrittenSetting } from '../values.js'

/** A directive. Its text is the first argument. */
export interface NginxStatement extends WrittenSetting {
  readonly rest: readonly string[]
  readonly parent: NginxStatement | undefined
  readonly inner: NginxStatement[]
}

/** Blocks that contain data instead of directives. */
const tables = /^(map|geo|geoip2|types|split_clients|charset_map|match)$/
/** Files that come with nginx or certbot, and name no servers. */
const standard = /(mime\.types|_params|fastcgi(-php)?\.conf|options-ssl-nginx\.conf|modules[\w-]*\/\*\.conf)$/
const MOST_STATEMENTS = 200_000

/** All directives of the files and of those that they include, in their order. */
export async function statementsOf(
  system: System,
  sources: readonly SourceText[],
  find: FindFiles,
): Promise<NginxStatement[]> {
  const included = new Set<string>()
  const byFile = new Map<string, NginxStatement[]>()
  for (const source of sources) {
    const place = { source, offset: 0 }
    const all: NginxStatement[] = []
    await add(parsed(source), [source], { key: '', text: '', rest: [], place, parent: undefined, inner: [] }, all)
    byFile.set(source.file, all)
  }
  return [...byFile].flatMap(([file, all]) => (included.has(file) ? [] : all))

  /** `chain` has the file of the directives first, and the main file last. */
  async function add(
    directives: readonly Directive[],
    chain: readonly SourceText[],
    parent: NginxStatement,
    all: NginxStatement[],
  ): Promise<void> {
    for (const {
      words: [key, ...rest],
      line,
      block,
    } of directives) {
      const place = placeOfLine(chain[0], line)
      const statement: NginxStatement = { key, text: rest[0] ?? '', rest, place, parent, inner: [] }
      parent.inner.push(statement)
      if (tables.test(parent.key)) continue
      if (all.push(statement) > MOST_STATEMENTS) {
        throw new Rejection('S271', place, words('too many directives'), 'import the file of one site')
      }
      if (block !== null) await add(block, chain, statement, all)
      if (key !== 'include') continue
      for (const source of await filesOf(statement, chain)) {
        included.add(source.file)
        await add(parsed(source), [source, ...chain], parent, all)
      }
    }
  }

  /** An absolute path is that of another machine, so its ends are tried below the folder of the main file. */
  async function filesOf(
    { text, place }: NginxStatement,
    chain: readonly SourceText[],
  ): Promise<readonly SourceText[]> {
    const parts = text.split('/')
    const ends = parts.map((_, i) => parts.slice(i).join('/')).filter(end => /^[^/*]/.test(end))
    for (const path of text.startsWith('/') ? ends : [text]) {
      const found = await find(path, chain[chain.length - 1].file)
      const others = found.filter(({ file }) => !chain.some(open => open.file === file))
      if (others.length < found.length) system.omit(place, '`include` names a file that includes this one')
      if (found.length > 0) return others
    }
    // The last part of a path may have one `*`.
    const [start, end] = parts.at(-1)!.split('*')
    const isNamed = (name: string): boolean =>
      end === undefined ? name === start : name.startsWith(start) && name.endsWith(end)
    const given = sources.filter(
      one => !chain.includes(one) && !included.has(one.file) && isNamed(one.file.split(/[/\\]/).at(-1)!),
    )
    if (given.length > 0) return given
    if (!standard.test(text)) system.omit(place, `\`${text}\` was not found; add its files with --import`)
    return []
  }
}

function parsed(source: SourceText): readonly Directive[] {
  try {
    return directivesOf(source.text)
  } catch (error) {
    rejectTemplate(source)
    const { line, cause } = syntaxErrorIn(error)
    throw new Rejection('S271', placeOfLine(source, line), cause, 'look for a missing `;` or brace before this place')
  }
}

/** The blocks around a directive, the innermost first. */
export const around = ({ parent }: NginxStatement): NginxStatement[] =>
  parent === undefined ? [] : [parent, ...around(parent)]

export const inStream = (statement: NginxStatement): boolean => around(statement).some(({ key }) => key === 'stream')

/** The arguments from an index on, which have the form `name=value` or `name`. */
export function parametersOf({ rest, place }: NginxStatement, from: number): Map<string, WrittenSetting> {
  return new Map(
    rest.slice(from).map(word => {
      const [key, text = ''] = word.split('=')
      return [key, { key, text, place }]
    }),
  )
}
