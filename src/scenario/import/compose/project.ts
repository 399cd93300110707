import { type SourceText, say } from '../../../base/diagnostics/index.js'
import { Rejection } from '../place.js'
import { isFirstFormat } from '../recognise.js'
import { type FindFiles, type System, vocabulary } from '../system.js'
import { at, documentsOf, itemsAt, merged, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import { interpolated, type Variables, variablesIn } from './variables.js'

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
  const variables = variablesOf(await find('.env', sources[0].file), new Map())
  const services = new Map<string, YamlField>()
  const ownVariables = new Map<string, Variables>()
  const all: YamlField[] = []
  const seen = new Set<string>()
  for (const source of await filesOf(system, sources, variables, find)) await add(source, variables)
  const present = [...services.values()].filter(({ kind }) => kind !== 'null')
  const filled: YamlField[] = []
  for (const service of present) {
    const own = ownVariables.get(service.key)!
    filled.push(passedThrough(await withEnvFiles(service, own), own))
  }
  return { services: filled, documents: all, profiles: (variables.get('COMPOSE_PROFILES') ?? '').split(/[, ]+/) }

  /** `environment` overrides the files, and a later file an earlier one. */
  async function withEnvFiles(service: YamlField, variables: Variables): Promise<YamlField> {
    const inner: YamlField[] = []
    for (const item of itemsAt(service, 'env_file')) {
      const [source] = await find(item.text || textAt(item, 'path'), item.place.source.file, true)
      if (source === undefined)
        system.omit(item.place, 'this `env_file` was not found; it may name dependencies', [service.place])
      for (const [key, text] of variablesIn(source?.text ?? '', variables)) {
        const offset = Math.max(0, source.text.search(new RegExp(`^[ \\t]*(export +)?${key}[ \\t]*[=:]`, 'm')))
        inner.push({ key, text, kind: 'text', inner: [], size: 1, place: { source, offset } })
      }
    }
    if (inner.length === 0) return service
    const all = new Map([...inner, ...itemsAt(service, 'environment')].map(one => [one.key, one]))
    const environment: YamlField = { ...service, key: 'environment', inner: [...all.values()] }
    return { ...service, inner: [...service.inner.filter(({ key }) => key !== 'environment'), environment] }
  }

  async function add(source: SourceText, variables: Variables): Promise<void> {
    if (seen.has(source.file)) return
    seen.add(source.file)
    for (const document of documentsWith(variables, source)) {
      all.push(document)
      if (at(document, 'services') !== undefined) skipOthers(system, document, 'services include', known)
      for (const item of itemsAt(document, 'include')) await include(item, variables)
      const own = declared(document)
      for (const one of own) {
        services.set(one.key, merged(services.get(one.key), await extended(one, own, variables, [])))
        if (!ownVariables.has(one.key)) ownVariables.set(one.key, variables)
      }
    }
  }

  /** An included project has a `.env` of its own, over which the variables of the including one win (14-include.md). */
  async function include(item: YamlField, outer: Variables): Promise<void> {
    const allNamed = async (paths: readonly YamlField[]): Promise<SourceText[]> => {
      const found: SourceText[] = []
      for (const path of paths) found.push(...(await named(path)))
      return found
    }
    const files = await allNamed(item.kind === 'map' ? itemsAt(item, 'path') : [item])
    if (files.length === 0) return
    const folder = at(item, 'project_directory')
    const [path, from] =
      folder === undefined ? ['.env', files[0].file] : [`${folder.text}/.env`, item.place.source.file]
    if (folder !== undefined && files.some(({ text }) => /\b(include|extends|env_file)\b/.test(text))) {
      system.omit(
        folder.place,
        'Compose looks in this folder for the files that the included one names, but the import does not',
      )
    }
    const stated = itemsAt(item, 'env_file')
    const own = variablesOf(await (stated.length === 0 ? find(path, from, true) : allNamed(stated)), outer)
    for (const file of files) await add(file, own)
  }

  async function named({ text, place }: YamlField): Promise<readonly SourceText[]> {
    const found = await find(text, place.source.file)
    if (found.length === 0) system.omit(place, 'the file that this line names was not found')
    return found
  }

  async function extended(
    service: YamlField,
    siblings: readonly YamlField[],
    variables: Variables,
    chain: readonly string[],
  ): Promise<YamlField> {
    const link = at(service, 'extends')
    if (link === undefined) return service
    const id = `${service.place.source.file}\n${service.key}`
    if (chain.includes(id))
      throw new Rejection('S271', link.place, say`${service.key} extends itself`, 'remove one `extends`')
    const file = at(link, 'file')
    const candidates =
      file === undefined
        ? siblings
        : (await named(file)).flatMap(source => documentsWith(variables, source)).flatMap(declared)
    if (candidates.length === 0) return service
    const name = link.text || textAt(link, 'service')
    const base = candidates.find(({ key }) => key === name)
    if (base === undefined)
      throw new Rejection('S271', link.place, say`there is no service ${name} to extend`, 'check its name and file')
    return {
      ...merged(await extended(base, candidates, variables, [...chain, id]), service),
      key: service.key,
      place: service.place,
    }
  }
}

const documentsWith = (variables: Variables, source: SourceText): YamlField[] =>
  documentsOf(source, text => interpolated(text, variables)).filter(({ kind }) => kind === 'map')

/** A later file wins over an earlier one, and `outer` over all. */
const variablesOf = (files: readonly SourceText[], outer: Variables): Variables =>
  new Map([...variablesIn(files.map(({ text }) => text).join('\n'), outer), ...outer])

/** Compose takes the first of these that exists, whatever the main file is called. */
const OVERRIDES = ['compose', 'docker-compose'].flatMap(name => ['yml', 'yaml'].map(end => `${name}.override.${end}`))

/** A single file with a usual name stands for `docker compose` without `-f`, which reads `COMPOSE_FILE` or an override. */
async function filesOf(
  system: System,
  sources: readonly SourceText[],
  variables: Variables,
  find: FindFiles,
): Promise<readonly SourceText[]> {
  const [main] = sources
  if (sources.length > 1 || !/(^|[/\\])(docker-)?compose\.ya?ml$/.test(main.file)) return sources
  const separator = variables.get('COMPOSE_PATH_SEPARATOR') ?? /[:;]/
  const listed = variables.get('COMPOSE_FILE')?.split(separator).filter(Boolean) ?? []
  const found: SourceText[] = []
  for (const path of listed.length > 0 ? listed : OVERRIDES) {
    const files = await find(path, main.file, true)
    if (files.length === 0 && listed.length > 0)
      system.omit({ source: main, offset: 0 }, 'a file of `COMPOSE_FILE` in .env was not found')
    found.push(...files)
  }
  const files = listed.length > 0 && found.length > 0 ? found : [main, ...found.slice(0, 1)]
  for (const source of files.filter(({ file }) => file !== main.file))
    system.note({ source, offset: 0 }, 'this file is applied too, as by `docker compose` without `-f`')
  return files
}

/** A variable of a container that has no value takes that of the project's variable with its name. */
function passedThrough(service: YamlField, variables: Variables): YamlField {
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
