import { type SourceText, say } from '../../../base/diagnostics/index.js'
import { Rejection } from '../place.js'
import { isFirstFormat } from '../recognise.js'
import { type FindFiles, type System, vocabulary } from '../system.js'
import { at, documentsOf, itemsAt, merged, skipOthers, textAt, type YamlField } from '../yaml-fields.js'

const known = vocabulary('', 'version name volumes networks secrets configs models x-*')

export interface ComposeProject {
  readonly services: readonly YamlField[]
  /** The files as they are written. */
  readonly documents: readonly YamlField[]
  /** The profiles that `COMPOSE_PROFILES` turns on. */
  readonly profiles: readonly string[]
}

/** The services of the files, after variables, `include`, `extends` and overrides by later files. */
export async function projectOf(
  system: System,
  sources: readonly SourceText[],
  find: FindFiles,
): Promise<ComposeProject> {
  const [env] = await find('.env', sources[0].file)
  const variables = variablesIn(env?.text ?? '')
  const documents = (source: SourceText): YamlField[] =>
    documentsOf(source, text => interpolated(text, variables)).filter(({ kind }) => kind === 'map')
  const services = new Map<string, YamlField>()
  const all: YamlField[] = []
  const seen = new Set<string>()
  for (const source of sources) await add(source)
  await listUnreadFiles(system, { sources, env, seen }, find)
  const present = [...services.values()].filter(({ kind }) => kind !== 'null')
  const filled: YamlField[] = []
  for (const service of present) filled.push(passedThrough(await withEnvFiles(service), variables))
  return { services: filled, documents: all, profiles: (variables.get('COMPOSE_PROFILES') ?? '').split(/[, ]+/) }

  /** `environment` overrides the files, and a later file an earlier one. */
  async function withEnvFiles(service: YamlField): Promise<YamlField> {
    const inner: YamlField[] = []
    for (const item of itemsAt(service, 'env_file')) {
      const [source] = await find(item.text || textAt(item, 'path'), item.place.source.file, true)
      if (source === undefined)
        system.omit(item.place, 'this `env_file` was not found; it may name dependencies', [service.place])
      for (const [key, text] of variablesIn(source?.text ?? '', variables)) {
        const offset = Math.max(0, source.text.search(new RegExp(`^[ \\t]*(export +)?${key}[ \\t]*=`, 'm')))
        inner.push({ key, text, kind: 'text', inner: [], size: 1, place: { source, offset } })
      }
    }
    if (inner.length === 0) return service
    const all = new Map([...inner, ...itemsAt(service, 'environment')].map(one => [one.key, one]))
    const environment: YamlField = { ...service, key: 'environment', inner: [...all.values()] }
    return { ...service, inner: [...service.inner.filter(({ key }) => key !== 'environment'), environment] }
  }

  async function add(source: SourceText): Promise<void> {
    if (seen.has(source.file)) return
    seen.add(source.file)
    for (const document of documents(source)) {
      all.push(document)
      if (at(document, 'services') !== undefined) skipOthers(system, document, 'services include', known)
      const paths = itemsAt(document, 'include').flatMap(one => (one.kind === 'map' ? itemsAt(one, 'path') : [one]))
      for (const path of paths) for (const other of await named(path)) await add(other)
      for (const { place } of itemsAt(document, 'include').flatMap(
        one => at(one, 'env_file') ?? at(one, 'project_directory') ?? [],
      ))
        system.omit(place, 'the variables that this line gives an included file are not applied')
      const own = declared(document)
      for (const one of own) services.set(one.key, merged(services.get(one.key), await extended(one, own, [])))
    }
  }

  async function named({ text, place }: YamlField): Promise<readonly SourceText[]> {
    const found = await find(text, place.source.file)
    if (found.length === 0) system.omit(place, 'the file that this line names was not found')
    return found
  }

  async function extended(
    service: YamlField,
    siblings: readonly YamlField[],
    chain: readonly string[],
  ): Promise<YamlField> {
    const link = at(service, 'extends')
    if (link === undefined) return service
    const id = `${service.place.source.file}\n${service.key}`
    if (chain.includes(id))
      throw new Rejection('S271', link.place, say`${service.key} extends itself`, 'remove one `extends`')
    const file = at(link, 'file')
    const candidates = file === undefined ? siblings : (await named(file)).flatMap(documents).flatMap(declared)
    if (candidates.length === 0) return service
    const name = link.text || textAt(link, 'service')
    const base = candidates.find(({ key }) => key === name)
    if (base === undefined)
      throw new Rejection('S271', link.place, say`there is no service ${name} to extend`, 'check its name and file')
    return {
      ...merged(await extended(base, candidates, [...chain, id]), service),
      key: service.key,
      place: service.place,
    }
  }
}

interface ReadFiles {
  readonly sources: readonly SourceText[]
  readonly env: SourceText | undefined
  /** The names of the sources, and of the files that they include. */
  readonly seen: ReadonlySet<string>
}

/** Lists the files and variables that Compose would apply, and the import does not. */
async function listUnreadFiles(system: System, { sources, env, seen }: ReadFiles, find: FindFiles): Promise<void> {
  for (const { index } of env?.text.matchAll(/^[ \t]*(COMPOSE_FILE\b|\w+[ \t]*:)/gm) ?? [])
    system.omit({ source: env!, offset: index }, 'Compose applies this line, and the import does not')
  const [, name] = /(?:^|\/)((?:docker-)?compose)\.ya?ml$/.exec(sources[0].file) ?? []
  const overrides =
    name === undefined || sources.length > 1 ? [] : ['yaml', 'yml'].map(end => `${name}.override.${end}`)
  for (const path of overrides) {
    for (const source of await find(path, sources[0].file, true))
      system.omit({ source, offset: 0 }, 'Compose applies this file too; add it with --import')
  }
  for (const file of [...seen].filter(one => !sources.some(source => source.file === one))) {
    for (const source of await find('.env', file, true))
      if (source.file !== env?.file) system.omit({ source, offset: 0 }, 'the `.env` of an included file is not applied')
  }
}

/** A variable of a container that has no value takes that of the project's variable with its name. */
function passedThrough(service: YamlField, variables: ReadonlyMap<string, string>): YamlField {
  const filled = (one: YamlField): YamlField =>
    one.kind === 'null' && variables.has(one.key) ? { ...one, kind: 'text', text: variables.get(one.key)! } : one
  const inner = service.inner.map(field =>
    field.key === 'environment' ? { ...field, inner: field.inner.map(filled) } : field,
  )
  return { ...service, inner }
}

function declared(document: YamlField): YamlField[] {
  const services = at(document, 'services')?.inner ?? (isFirstFormat(document) ? document.inner : [])
  return services.map(service => ({ ...service, inner: service.inner.map(asMap) }))
}

/** These keys may be lists or maps. Overrides merge them by name in both forms. */
function asMap(field: YamlField): YamlField {
  if (!/^(environment|depends_on)$/.test(field.key)) return field
  if (field.kind === 'map') return field
  const inner = itemsAt(field).map(item => {
    const [key, ...value] = item.text.split('=')
    const kind = field.key === 'environment' && value.length === 0 ? 'null' : item.kind
    return { ...item, kind, key, text: value.join('=') }
  })
  return { ...field, kind: 'map', inner }
}

function variablesIn(text: string, outer: ReadonlyMap<string, string> = new Map()): Map<string, string> {
  const variables = new Map<string, string>()
  const all = new Map(outer)
  for (const [, name, rest] of text.matchAll(/^[ \t]*(?:export +)?(\w+)[ \t]*=(.*)$/gm)) {
    const value = /^\s*(["'])(.*?)\1/.exec(rest)?.[2] ?? rest.replace(/\s#.*/, '').trim()
    variables.set(name, interpolated(value, all).slice(0, 4096))
    all.set(name, variables.get(name)!)
  }
  return variables
}

/** Replaces variables. One without a value and without a default stays as it is written. */
function interpolated(text: string, variables: ReadonlyMap<string, string>): string {
  const pattern = /\$\$|\$(\w+)|\$\{(\w+)(?:(:?)([-+?])((?:[^{}]|\{[^{}]*\})*))?\}/g
  return text.replace(pattern, (whole, bare, braced, colon, sign, other) => {
    const found = variables.get(bare ?? braced)
    const value = colon === ':' && found === '' ? undefined : found
    if (sign === '+') return value === undefined ? '' : interpolated(other, variables)
    return value ?? (sign === '-' ? interpolated(other, variables) : whole)
  })
}
