// The tables of the scenario reference. A block `<!-- keys: PATH -->` below a heading gets the table of that map, and a
// section for each map inside it that has no block of its own.
import assert from 'node:assert/strict'
import { posix } from 'node:path'
import { type JsonSchema, languageSchema, type Metric, metrics } from '../../src/scenario/index.js'
import { type PageGenerator, read, withBlocks, withBlocksOfKind } from './blocks.js'

type Schemas = { readonly [key: string]: JsonSchema }

interface Place {
  readonly page: string
  readonly title: string
}

/** A map of the language. Its path begins with a top-level key, or with `$` and the name of a shared definition. */
interface Section extends Place {
  readonly path: string
  readonly schema: JsonSchema
  /** The path of the block that contains it. */
  readonly block: string
}

const INDEX = 'docs/reference/scenario.md'
const pageOf = (name: string): string => `docs/reference/scenario/${name}.md`
const PAGES = [INDEX, ...['nodes', 'services', 'protocols', 'traffic', 'balancers', 'faults', 'slos'].map(pageOf)]
const ROOT = 'scenario'

/** The keys that most files have come first. */
const FIRST: { readonly [path: string]: string } = {
  [ROOT]:
    'version name horizon nodes services expect regions zones racks domains workload faults operations trials seed',
  nodes: 'count mtbf mttr spread in boot',
  $domain: 'mtbf mttr count',
  services: 'on needs depends-on standby protocol balancer',
  workload: 'to arrivals service timeout deadline retries',
  faults: 'at every mtbf for crash pause partition power network kill-process',
  operations: 'at service restart rollout drain maintenance ready',
  'services.protocol.raft': 'election-timeout heartbeat pre-vote check-quorum reads members learners',
}

const HASH = 'services.balancer.policy.haproxy.balance'

/** Maps that repeat keys of another. They name those keys and link to the other's table. */
const LIKE: { readonly [path: string]: string } = {
  'nodes.failures': 'nodes',
  '$domain.failures': '$domain',
  '$domain-of-a-kind': '$domain',
  'kubernetes.replica-sets': 'kubernetes.deployments',
  'kubernetes.stateful-sets': 'kubernetes.deployments',
  'kubernetes.deployments.liveness-probe': 'kubernetes.deployments.readiness-probe',
  'services.protocol.consul-lock': 'services.protocol.etcd-lock',
  'services.protocol.kubernetes-lease': 'services.protocol.etcd-lock',
  [`${HASH}.uri`]: `${HASH}.source`,
  [`${HASH}.key`]: `${HASH}.source`,
  [`${HASH}.url_param`]: `${HASH}.source`,
}

export const scenarioPages: Readonly<Record<string, PageGenerator>> = Object.fromEntries(
  PAGES.map(page => [page, (text: string) => scenarioPage(page, text)]),
)

async function scenarioPage(page: string, text: string): Promise<string> {
  const sections = allSections()
  const withKeys = await withBlocksOfKind(text, 'keys', block =>
    sections
      .filter(section => section.block === block)
      .map(section => (section.path === block ? '' : `### ${section.title}\n\n`) + table(section, sections))
      .join('\n\n'),
  )
  return page === pageOf('slos') ? withBlocks(withKeys, { metrics: metricTable }) : withKeys
}

/** Each block with the heading above it. */
function blockPlaces(): Map<string, Place> {
  const places = new Map<string, Place>()
  for (const page of PAGES) {
    let title = ''
    for (const [, heading, path] of read(page).matchAll(/^(?:##+ (.+)|<!-- keys: (\S+) -->)$/gm)) {
      if (heading !== undefined) title = heading
      else places.set(path, { page, title })
    }
  }
  return places
}

/** Every map before the maps inside it. Maps with the same keys share a section. */
function allSections(): Section[] {
  const places = blockPlaces()
  const sections: Section[] = []
  const add = (path: string, schema: JsonSchema, outer?: Section): void => {
    const own = places.get(path)
    if (own === undefined && sectionOf(schema, sections) !== undefined) return
    const place = own ?? (outer && { page: outer.page, title: `${outer.title} › ${path.split('.').at(-1)}` })
    assert(place !== undefined && (own !== undefined || outer?.path !== ROOT), `no page has <!-- keys: ${path} -->`)
    const section = { ...place, path, schema, block: own === undefined ? outer!.block : path }
    sections.push(section)
    for (const [key, value] of Object.entries(schema.properties as Schemas))
      for (const map of mapsIn(value)) add(path === ROOT ? topPath(key, map) : `${path}.${key}`, map, section)
  }
  const schema = languageSchema()
  add(ROOT, schema)
  for (const [name, definition] of Object.entries(schema.definitions as Schemas))
    for (const map of mapsIn(definition)) add(`$${name}`, map)
  for (const path of places.keys())
    assert(
      sections.some(section => section.path === path),
      `the language has no map ${path}`,
    )
  return sections.filter((section, i) => sections.findIndex(({ path }) => path === section.path) === i)
}

/** A detector has two forms, and each needs a path of its own. */
const topPath = (key: string, map: JsonSchema): string =>
  key === 'detectors' && 'prometheus' in (map.properties as Schemas) ? 'pagers' : key

/** The maps with fixed keys that a value may be or contain. */
function mapsIn(schema: JsonSchema): JsonSchema[] {
  if (isByLinkClass(schema)) return Object.values(schema.patternProperties as Schemas)
  if (Object.keys(schema.properties ?? {}).length > 0) return [schema]
  const inner = [schema.anyOf, schema.items, schema.additionalProperties]
  return (inner.flat().filter(each => typeof each === 'object') as JsonSchema[]).flatMap(mapsIn)
}

const isByLinkClass = ({ patternProperties = {} }: JsonSchema): boolean =>
  Object.keys(patternProperties as Schemas).some(pattern => pattern.includes('within-'))

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

const sectionOf = (schema: JsonSchema, sections: readonly Section[]): Section | undefined =>
  sections.find(section => isSame(section.schema.properties, schema.properties))

function table(section: Section, sections: readonly Section[]): string {
  const { path, schema, page } = section
  const properties = schema.properties as Schemas
  const other = sections.find(each => each.path === LIKE[path])
  const keys = [...new Set([...(FIRST[path]?.split(' ') ?? []), ...Object.keys(properties)])]
  const shared = keys.filter(key => isSame(properties[key], (other?.schema.properties as Schemas | undefined)?.[key]))
  const rows = keys
    .filter(key => !shared.includes(key))
    .map(key => {
      const value = properties[key]
      const isRequired = ((schema.required ?? []) as string[]).includes(key)
      const preset = isRequired ? '_required_' : value.default === undefined ? '' : code(value.default)
      return `| \`${key}\` | ${written(value, { page, sections })} | ${preset} | ${String(value.description ?? '')} |`
    })
  return [
    schema.maxProperties === 1 ? 'A map with one of these keys.' : '',
    other === undefined ? '' : sharedKeys(section, shared, other),
    rows.length === 0 ? '' : ['| key | value | default | meaning |', '| --- | --- | --- | --- |', ...rows].join('\n'),
    ruleSentences((schema.allOf ?? []) as JsonSchema[])
      .map(sentence => `- ${sentence}`)
      .join('\n'),
  ]
    .filter(part => part !== '')
    .join('\n\n')
}

/** Names the keys that are shared, or those that are not, whichever are fewer. */
function sharedKeys({ schema, page }: Section, shared: readonly string[], other: Section): string {
  const rest = Object.keys(other.schema.properties as Schemas).filter(key => !(key in (schema.properties as Schemas)))
  const where = link(other.title, other, page)
  const more = Object.keys(schema.properties as Schemas).length > shared.length ? ', and these:' : '.'
  if (rest.length >= shared.length) return `Takes ${listed(shared)} as ${where} does${more}`
  return `Takes the keys of ${where}${rest.length === 0 ? '' : ` except ${listed(rest)}`}${more}`
}

const code = (value: unknown): string => `\`${flow(value)}\``

/** A value as YAML on one line. */
function flow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(', ')}]`
  if (typeof value !== 'object' || value === null) return String(value) || "''"
  return `{ ${Object.entries(value)
    .map(([key, inside]) => `${key}: ${flow(inside)}`)
    .join(', ')} }`
}
const name = (key: string): string => `\`${key}\``
const listed = (keys: readonly string[]): string => keys.map(name).join(', ')
const keysOf = (forms: unknown): string[] => (forms as { required: string[] }[]).map(form => form.required[0])

/** What ties keys together, as a sentence each. */
function ruleSentences(rules: readonly JsonSchema[]): string[] {
  const lines: string[] = []
  const needing = new Map<string, string[]>()
  for (const rule of rules) {
    if (rule.oneOf !== undefined) lines.push(`Write exactly one of ${listed(keysOf(rule.oneOf))}.`)
    const pairs = ((rule.not as JsonSchema | undefined)?.anyOf ?? []) as { required: string[]; properties?: Schemas }[]
    const written = pairs.flatMap(({ required, properties = {} }) =>
      required.map(key => (key in properties ? `${key}: ${properties[key].const}` : key)),
    )
    const apart = [...new Set(written)]
    if (apart.length > 2) lines.push(`Write at most one of ${listed(apart)}.`)
    else if (apart.length > 0) lines.push(`${apart.map(name).join(' and ')} exclude each other.`)
    for (const [key, others] of Object.entries((rule.dependencies ?? {}) as Schemas)) {
      const allowed = (others.propertyNames as { enum: string[] } | undefined)?.enum
      if (allowed !== undefined) {
        lines.push(`With ${name(key)}, only these keys are allowed: ${listed(allowed.filter(other => other !== key))}.`)
        continue
      }
      const beside = Array.isArray(others) ? listed(others) : keysOf(others.anyOf).map(name).join(' or ')
      needing.set(beside, [...(needing.get(beside) ?? []), key])
    }
  }
  for (const [beside, keys] of needing) {
    lines.push(`${listed(keys)} ${keys.length === 1 ? 'needs' : 'need'} ${beside}.`)
  }
  return lines
}

const REFERENCES: { readonly [ref: string]: string } = {
  duration: 'duration',
  'positive-duration': 'duration',
  'signed-duration': 'duration with a sign',
  share: 'share',
  'name-or-call': 'name of a service, or a call',
  rate: 'rate',
  'rate-or-none': 'rate, or `0/s`',
  'failure-rate': 'rate such as `2/y`',
  drift: 'drift',
  size: 'size',
  bytes: 'size, or a number of bytes',
  percentage: 'percentage',
  name: 'name',
  text: 'text',
  date: 'date such as `2026-01-01`',
  grid: 'rows by columns such as `2x3`',
  needs: '`any`, `all`, `majority`, `2`, or `2 of 3`',
  range: 'range such as `1m..5m`',
  expectation: 'target',
  patch: 'changes',
  law: 'distribution',
  repair: 'repair',
  warning: 'warning',
  call: 'call',
  keys: 'request keys',
  domain: 'domains by name',
  'domain-of-a-kind': 'domains by name',
}

/** Definitions that are explained by hand. */
const EXPLAINED: { readonly [ref: string]: Place } = {
  expectation: { page: pageOf('slos'), title: 'expect' },
  patch: { page: pageOf('slos'), title: 'variants' },
}

/** The page that is being written, and what it can link to. */
interface Context {
  readonly page: string
  readonly sections: readonly Section[]
}

function link(text: string, { page, title }: Place, from: string): string {
  const anchor = title
    .toLowerCase()
    .replace(/[^\p{L}\d\-_ ]/gu, '')
    .replaceAll(' ', '-')
  return `[${text}](${page === from ? '' : posix.relative(posix.dirname(from), page)}#${anchor})`
}

/** What may be written, in a few words. */
function written(schema: JsonSchema, context: Context): string {
  const ref = refOf(schema)
  if (ref !== null) {
    const place = EXPLAINED[ref] ?? context.sections.find(({ path }) => path === `$${ref}`)
    return place === undefined ? (REFERENCES[ref] ?? ref) : link(REFERENCES[ref], place, context.page)
  }
  if (schema.const !== undefined) return code(schema.const)
  if (schema.enum !== undefined) return [...new Set((schema.enum as unknown[]).map(code))].join(', ')
  if (schema.anyOf !== undefined) return formsOf(schema.anyOf as JsonSchema[], context)
  switch ([schema.type].flat()[0]) {
    case 'boolean':
      return '`true`, `false`'
    case 'integer':
      return `integer ${boundsOf(schema)}`
    case 'number':
      return `number ${boundsOf(schema)}`
    case 'array':
      return `list of ${written(schema.items as JsonSchema, context)}`
    case 'object':
      return mapOf(schema, context)
    default:
      return 'text'
  }
}

/** Bounds of a billion and more only guard the arithmetic. */
function boundsOf({ minimum, maximum, title }: JsonSchema): string {
  const [low, high] = [minimum, maximum].map(bound => Number(bound).toLocaleString('en'))
  const isBounded = Number(maximum) < 1e9
  const unit = title === undefined ? '' : `, in ${title}`
  if (minimum === undefined) return `> 0${isBounded ? `, ≤ ${high}` : ''}${unit}`
  return `${isBounded ? `${low} to ${high}` : `≥ ${low}`}${unit}`
}

function refOf(schema: JsonSchema): string | null {
  const all = schema.allOf as JsonSchema[] | undefined
  const ref = schema.$ref ?? (all?.length === 1 ? all[0].$ref : undefined)
  return ref === undefined ? null : String(ref).replace('#/definitions/', '')
}

function formsOf(forms: readonly JsonSchema[], context: Context): string {
  const [first, second] = forms
  // A duration and its bare numbers. The meaning of the key names their unit.
  if (Array.isArray(second?.type) && second.minimum === 1e-6)
    return `${written(first, context)}, or number ${forms.length > 2 ? '≥' : '>'} 0`
  if (second?.type === 'array' && isSame(second.items, first)) return `${written(first, context)}, or a list of them`
  return [...new Set(forms.map(form => written(form, context)))].join(', or ')
}

function mapOf(schema: JsonSchema, context: Context): string {
  const named = schema.additionalProperties
  if (typeof named === 'object' && named !== null) {
    const value = written(named as JsonSchema, context)
    return value.includes('by name]') ? value : `by name: ${value}`
  }
  if (isByLinkClass(schema))
    return `by link class: ${written(Object.values(schema.patternProperties as Schemas)[0], context)}`
  const section = sectionOf(schema, context.sections)
  if (section === undefined) return '`{}`'
  return link(section.title.split(' › ').at(-1)!, section, context.page)
}

function metricTable(): string {
  const row = ({ name, subjects, about, example }: Metric): string =>
    `| \`${name}\` | ${subjects.join(', ')} | ${about} | \`${example}\` |`
  return ['| metric | subject | meaning | example |', '| --- | --- | --- | --- |', ...metrics.map(row)].join('\n')
}
