import { helpOf, messageOf } from '../../../base/diagnostics/index.js'
import {
  isNines,
  parseDuration,
  parseMeanDuration,
  parseNines,
  parseRatio,
  printAvailability,
  WEEK,
} from '../../../base/units/index.js'
import type { EmbeddedScenario } from '../../../results/report/html/index.js'
import { loadScenario } from '../../../scenario/index.js'
import { refusalText } from './refusal.js'

export type TierFields = Readonly<Record<'name' | 'count' | 'needs' | 'mtbf' | 'mttr' | 'failover', string>>

/** Each part is left out if its first field is empty. */
type FurtherParts = 'providerSla' | 'provider' | 'releaseEvery' | 'releaseBad' | 'releaseFor' | 'releaseShare'

/** The form, as it was typed. */
export interface SystemFields
  extends Readonly<Record<'title' | 'target' | 'zones' | 'zoneMtbf' | 'zoneMttr' | FurtherParts, string>> {
  readonly tiers: readonly TierFields[]
}

export interface WrittenSystem {
  /** Null if a field has a problem. */
  readonly scenario: EmbeddedScenario | null
  /** By field: `target`, or `0.count` for one of the first tier. */
  readonly problems: Readonly<Record<string, string>>
}

const ZONES = [...'abcdefghi']
const MOST_NODES = 1000

/** The scenario that a form describes. It has no errors. */
export function systemFrom(fields: SystemFields): WrittenSystem {
  const problems = problemsIn(fields)
  if (Object.keys(problems).length > 0) return { scenario: null, problems }
  const lines = linesOf(fields)
  const text = lines.map(([line]) => `${line}\n`).join('')
  const file = `${
    fields.title
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('-')
      .slice(0, 40) ?? 'system'
  }.yaml`
  // The reader of scenarios knows further rules, such as reserved names.
  const errors = loadScenario(text, file).problems.filter(({ severity }) => severity === 'error')
  if (errors.length === 0) return { scenario: { file, text, files: [] }, problems }
  const [first] = errors
  const field = lines[(first.span?.line ?? 0) - 1]?.[1] ?? 'title'
  return {
    scenario: null,
    problems: { [field]: refusalText({ ok: false, reason: [messageOf(first), ...helpOf(first)].join('; ') }) },
  }
}

function problemsIn(fields: SystemFields): Record<string, string> {
  const { title, target, zones, zoneMtbf, zoneMttr, tiers, provider, providerSla, releaseEvery } = fields
  const checks: Record<string, string | false> = {
    title: title === '' && 'Give the system a name.',
    target: checkTarget(target),
    zones: checkCount(zones, 0, ZONES.length),
    ...(Number(zones) !== 0 && { zoneMtbf: checkDuration(zoneMtbf), zoneMttr: checkDuration(zoneMttr) }),
    ...(providerSla !== '' && {
      providerSla: checkTarget(providerSla),
      provider: checkName(
        provider,
        tiers.some(({ name }) => name === provider),
      ),
    }),
    ...(releaseEvery !== '' && {
      releaseEvery: checkDuration(releaseEvery),
      releaseBad: checkShare(fields.releaseBad),
      releaseFor: checkDuration(fields.releaseFor),
      releaseShare: checkShare(fields.releaseShare),
    }),
  }
  for (const [i, { name, count, needs, mtbf, mttr, failover }] of tiers.entries()) {
    const isNode = tiers.some(other => other.name !== name && other.name === name.replace(/-\d+$/, ''))
    const isTaken =
      isNode || tiers.slice(0, i).some(other => other.name === name) || ZONES.slice(0, Number(zones)).includes(name)
    checks[`${i}.name`] = checkName(name, isTaken)
    checks[`${i}.count`] = checkCount(count, 1, MOST_NODES)
    checks[`${i}.needs`] = checkCount(needs, 1, checks[`${i}.count`] ? MOST_NODES : Number(count))
    checks[`${i}.mtbf`] = checkDuration(mtbf)
    checks[`${i}.mttr`] = checkDuration(mttr)
    if (failover !== '') {
      checks[`${i}.failover`] =
        Number(count) < 2 || Number(needs) !== 1
          ? 'A standby needs 2 nodes or more, of which 1 is needed.'
          : checkDuration(failover)
    }
  }
  return Object.fromEntries(Object.entries(checks).filter((entry): entry is [string, string] => entry[1] !== false))
}

const checkName = (name: string, isTaken: boolean): string | false =>
  /^[a-z][\w-]*$/i.test(name)
    ? isTaken && 'Another tier, a node or a zone has this name.'
    : 'Use letters, digits, - and _, and begin with a letter.'

const checkShare = (text: string): string | false =>
  !(/^\d+(\.\d+)?%$/.test(text) && Number.parseFloat(text) > 0 && Number.parseFloat(text) <= 100) &&
  'Enter a share above zero, such as 5%.'

const checkCount = (text: string, least: number, most: number): string | false =>
  !(/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) &&
  (least === most ? `This must be ${least}.` : `Enter a whole number from ${least} to ${most}.`)

function checkDuration(text: string): string | false {
  if (text === '') return 'Enter a duration, such as 30d or 10m.'
  if (/^[\d.]+$/.test(text)) return `Add a unit: ${text}m, ${text}h or ${text}d.`
  const parsed = parseMeanDuration(text)
  return parsed.ok ? parsed.value === 0 && 'This must be above zero.' : refusalText(parsed)
}

function checkTarget(text: string): string | false {
  if (text === '') return 'Enter a target, such as 99.95%.'
  const parsed = isNines(text) ? parseNines(text) : parseRatio(text)
  return parsed.ok ? parsed.value.complement === 0 && 'A target of 100% leaves no error budget.' : refusalText(parsed)
}

/** A file has `99.99%` for `4 nines`. */
function asShare(target: string): string {
  const nines = isNines(target) ? parseNines(target) : null
  return nines?.ok ? printAvailability(nines.value.complement) : target
}

/** A text as a value of YAML, in quotes unless it is sure to be read as that text. */
const scalarOf = (text: string): string =>
  /^[a-z]([\w .%-]*[\w%])?$/i.test(text) && !/^(true|false|null|yes|no|on|off|y|n)$/i.test(text)
    ? text
    : JSON.stringify(text)

/** A line of the scenario, and the field that it comes from. */
type Line = readonly [text: string, field?: string]

function linesOf(fields: SystemFields): Line[] {
  const { title, target, zones, zoneMtbf, zoneMttr, tiers, provider, providerSla, releaseEvery } = fields
  const zoneLines = ZONES.slice(0, Number(zones)).flatMap((zone): Line[] => [
    [`  ${zone}:`, 'zones'],
    [`    mtbf: ${zoneMtbf}`, 'zoneMtbf'],
    [`    mttr: ${zoneMttr}`, 'zoneMttr'],
  ])
  const hasZones = zoneLines.length > 0
  const when = (condition: boolean, ...lines: Line[]): Line[] => (condition ? lines : [])
  const nodes = tiers.flatMap(({ name, count, mtbf, mttr }, i): Line[] => [
    [`  ${scalarOf(name)}:`, `${i}.name`],
    [`    count: ${Number(count)}`, `${i}.count`],
    ...when(hasZones, ['    spread: zones', 'zones']),
    [`    mtbf: ${mtbf}`, `${i}.mtbf`],
    [`    mttr: ${mttr}`, `${i}.mttr`],
  ])
  const hasProvider = providerSla !== ''
  const services = tiers.flatMap(({ name, needs, failover }, i): Line[] => {
    const needed = [...tiers.slice(i + 1, i + 2).map(next => next.name), ...(i === 0 && hasProvider ? [provider] : [])]
    const list = needed.map(scalarOf).join(', ')
    return [
      [`  ${scalarOf(name)}:`, `${i}.name`],
      [`    on: ${scalarOf(name)}`, `${i}.name`],
      failover === ''
        ? [`    needs: ${Number(needs)}`, `${i}.needs`]
        : [`    standby: { promotion: ${failover} }`, `${i}.failover`],
      ...when(needed.length > 0, [
        `    depends-on: ${needed.length > 1 ? `[${list}]` : list}`,
        `${Math.min(i + 1, tiers.length - 1)}.name`,
      ]),
    ]
  })
  const rented = when(
    hasProvider,
    [`  ${scalarOf(provider)}:`, 'provider'],
    [`    availability: ${asShare(providerSla)}`, 'providerSla'],
  )
  const release = when(
    releaseEvery !== '',
    [''],
    ['faults:'],
    ['  release:', 'releaseEvery'],
    [`    at: ${firstRelease(releaseEvery)}`, 'releaseEvery'],
    [`    every: ${releaseEvery}`, 'releaseEvery'],
    [`    probability: ${fields.releaseBad}`, 'releaseBad'],
    [`    for: ${fields.releaseFor}`, 'releaseFor'],
    [`    errors: { service: ${scalarOf(tiers[0].name)}, share: ${fields.releaseShare} }`, 'releaseShare'],
  )
  return [
    ...([['version: 1'], [`name: ${scalarOf(title)}`, 'title'], ['horizon: 1y'], ['trials: 200']] as const),
    ...when(hasZones, [''], ['zones:'], ...zoneLines),
    ...([[''], ['nodes:'], ...nodes] as const),
    ...([[''], ['services:'], ...services, ...rented] as const),
    ...release,
    ...([[''], ['expect:'], [`  - availability(${tiers[0].name}) >= ${asShare(target)}`, 'target']] as const),
  ]
}

/** A weekday would move with a period that is not whole weeks. */
function firstRelease(every: string): string {
  const period = parseDuration(every)
  return !period.ok || period.value % WEEK === 0 || WEEK % period.value === 0 ? 'Tue 10:00' : '34h'
}
