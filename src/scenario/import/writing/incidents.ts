/** A record of outages as a table of risks: one fault for each cause, which together have the record's availability. */

import { sha256 } from '@noble/hashes/sha2.js'
import { words } from '../../../base/diagnostics/index.js'
import { byText, expm1, log1p, sum } from '../../../base/numerics/index.js'
import {
  DAY,
  formatAvailability,
  formatDuration,
  formatRounded,
  HOUR,
  MINUTE,
  printAvailability,
  SECOND,
  YEAR,
} from '../../../base/units/index.js'
import type { OutageRecord } from '../../../results/index.js'
import { entry, type OutputEntry, quoted } from '../entry.js'
import { type ImportPlace, Rejection } from '../place.js'
import { counted } from '../traces/omissions.js'

export interface IncidentDraft {
  readonly faults: readonly OutputEntry[]
  /** The keys of the service that they strike. */
  readonly keys: readonly OutputEntry[]
  /** One line on what was imported. */
  readonly summary: string
  /** What a reader must know before relying on the draft. Both the import and the draft say it. */
  readonly remarks: readonly string[]
}

/** The causes of a record that have one name in a scenario. */
interface NamedCause {
  readonly name: string
  /** As the record spells them. */
  readonly spellings: readonly string[]
  readonly outages: number
  readonly downtime: number
}

/** The service of a draft that has no other files. */
export const LONE_SERVICE = 'service'
/** A column with more values has descriptions rather than causes. */
const MOST_CAUSES = 200
/** With `recorded-` and `-length`, the name of a value then has the 64 characters that a scenario allows. */
const LONGEST_NAME = 48
const UNKNOWN = 'unknown-cause'
/** Names of columns that hold causes. Others hold severities, services or ids. */
const OF_CAUSES = /cause|causa|ursache|reason|grund|trigger|category|symptom/i
const HASH_DIGITS = 6
/** The unavailabilities that usual SLOs allow. */
const USUAL_TARGETS = [0.1, 0.05, 0.01, 0.005, 0.001, 0.0005, 0.0001, 0.00005, 0.00001]

/** @param isAlone whether the draft has nothing but the record */
export function draftIncidents(
  record: OutageRecord,
  place: ImportPlace,
  service: string,
  isAlone: boolean,
): IncidentDraft {
  refuseUnfit(record, place)
  const { known, downtime, outages, period, groupedBy } = record
  const all = nameCauses(record)
  const causes = withFewCauses(all.filter(cause => cause.downtime > 0))
  const instant = all.filter(cause => cause.downtime === 0).map(({ name }) => name)
  const isGrouped = groupedBy !== null && record.causes.length > 0
  const areCauses = !isGrouped || OF_CAUSES.test(groupedBy)
  const by = !isGrouped
    ? ''
    : areCauses
      ? `, with ${counted(causes.length, 'cause')} by \`${groupedBy}\``
      : `, grouped by \`${groupedBy}\``
  const kind = areCauses ? 'cause' : 'group'
  // Advice names a fault, and "make minor happen half as often" would read as if a severity were a cause.
  const faultName = ({ name }: NamedCause): string =>
    areCauses || name === 'incidents' ? name : `${name === UNKNOWN ? 'ungrouped' : name}-incidents`
  const remarks = [
    pastText(record),
    !isGrouped && 'The record names no causes. With a column `Cause`, each gets a fault of its own.',
    causes.length + instant.length < all.length &&
      `The record has ${counted(all.length, kind)}, so the smallest share the fault \`${faultName(causes.at(-1)!)}\`. \`nines calc history --by\` chooses another column.`,
    instant.length > 0 && `These ${kind}s have no downtime, and get no fault: ${instant.join(', ')}.`,
    record.unplanned && 'Planned maintenance was taken out of the record, so the draft has none.',
    !isAlone &&
      `The incidents strike ${service}, which users seem to call. They may include crashes that the placeholders model too, which then count twice. To take a ${kind} out, write \`faults: { ${quoted(faultName(causes[0]))}: null }\` in your own file. To take a placeholder out, give it an MTBF of 100y.`,
    record.notes.length > 0 &&
      'To read the list in another way, import the JSON of `nines calc history`, which has the options. It notes:',
    ...record.notes.map(note => `- ${note}`),
  ]
  return {
    faults: causes.map(cause => ({ ...faultFor(cause, record, service), key: faultName(cause) })),
    keys: forecastKeys(record),
    summary: `${counted(outages, 'outage')} in ${formatDuration(known)}${period === null ? '' : ` (${period})`}${by}: ${formatAvailability(downtime / known, 3)} available`,
    remarks: remarks.filter(remark => remark !== false),
  }
}

/** The forecast lies around the yearly downtime of the record. Its upper end may be cut off at a whole year. */
function forecastKeys({ forecast, downtime, known }: OutageRecord): OutputEntry[] {
  if (forecast === null || forecast.low === 0) return []
  const factor = Math.min(1000, Math.max(1.1, ((downtime / known) * YEAR) / forecast.low))
  const note = "8 of 10 real years have a downtime within this factor of the model's"
  return [entry('forecast-factor', Number(factor.toPrecision(3)), undefined, note)]
}

/** Adds the keys of a record to the service that its faults strike. */
export const withIncidentKeys = (
  entries: readonly OutputEntry[],
  service: string,
  { keys }: IncidentDraft,
): OutputEntry[] =>
  entries.map(section => {
    if (section.key !== 'services' || typeof section.value === 'string') return section
    const value = section.value.map(one =>
      one.key === service && typeof one.value !== 'string' ? { ...one, value: [...one.value, ...keys] } : one,
    )
    return { ...section, value }
  })

function refuseUnfit({ known, downtime, hours }: OutageRecord, place: ImportPlace): void {
  const refuse = (message: string, help: string): never => {
    throw new Rejection('S274', place, words(message), help)
  }
  if (downtime === 0) refuse('this record has no downtime, so it gives no fault', 'import a longer period')
  if (downtime === known) refuse('this record is down all the time', '`nines calc history` shows how it is read')
  if (hours.length > 0)
    refuse('this record counts only service hours, and faults strike at all hours', 'write it again without --hours')
}

function pastText({ forecast }: OutageRecord): string {
  const next =
    forecast === null
      ? 'Real years differ from their record by a factor of about four either way, and this record is too small for a forecast.'
      : `Real years differ from their record by a factor of about four either way: in 8 of 10, the next one has ${formatRounded(forecast.low)} to ${formatRounded(forecast.high)} of downtime.`
  return `These faults describe the past. ${next}`
}

/** A name follows from the cause's own text alone, so another import keeps it. Case and punctuation do not matter. */
function nameCause(text: string): string {
  const name = text
    .normalize()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')
  if (text === '') return UNKNOWN
  if (name !== '' && name.length <= LONGEST_NAME) return name
  const start = name.slice(0, LONGEST_NAME - HASH_DIGITS - 1).replace(/[^\p{L}\p{N}]+$/u, '') || 'cause'
  const hash = sha256(new TextEncoder().encode(name || text)).slice(0, HASH_DIGITS / 2)
  return `${start}-${[...hash].map(byte => byte.toString(16).padStart(2, '0')).join('')}`
}

/** The largest first. */
function nameCauses({ causes, outages, downtime }: OutageRecord): NamedCause[] {
  if (causes.every(({ name }) => name === '')) return [{ name: 'incidents', spellings: [], outages, downtime }]
  return [...Map.groupBy(causes, ({ name }) => nameCause(name))]
    .map(([name, own]) => ({ ...addCauses(own), name, spellings: own.map(cause => cause.name) }))
    .sort((a, b) => b.downtime - a.downtime || byText(a.name, b.name))
}

const addCauses = (
  causes: readonly Pick<NamedCause, 'outages' | 'downtime'>[],
): Pick<NamedCause, 'outages' | 'downtime'> => ({
  outages: sum(causes.map(({ outages }) => outages)),
  downtime: sum(causes.map(({ downtime }) => downtime)),
})

/** No cause gets a name with an underscore, so that of the rest is free. */
const withFewCauses = (causes: readonly NamedCause[]): readonly NamedCause[] =>
  causes.length <= MOST_CAUSES
    ? causes
    : [
        ...causes.slice(0, MOST_CAUSES - 1),
        { ...addCauses(causes.slice(MOST_CAUSES - 1)), name: 'other_causes', spellings: [] },
      ]

/**
 * Faults are independent, so the service is up with the product of their availabilities. A cause with the share w of the
 * downtime therefore gets the availability A^w, where A is that of the record.
 */
function faultFor(cause: NamedCause, { known, downtime }: OutageRecord, service: string): OutputEntry {
  const { name, spellings, outages } = cause
  const unavailability = -expm1((cause.downtime / downtime) * log1p(-downtime / known))
  const cycle = known / Math.max(1, outages)
  const figure = (key: string, suffix: string, time: number, note: string): OutputEntry => ({
    ...entry(key, printRounded(time), undefined, note),
    name: `recorded-${name}-${suffix}`,
  })
  const texts = spellings.filter(text => text !== name && text !== '').map(text => JSON.stringify(text.slice(0, 200)))
  return entry(
    name,
    [
      figure('mtbf', 'mtbf', (1 - unavailability) * cycle, `${counted(outages, 'outage')} in ${formatDuration(known)}`),
      entry('for', [
        figure('exponential', 'length', unavailability * cycle, `${formatRounded(cause.downtime)} in all`),
      ]),
      entry('errors', [entry('service', quoted(service)), entry('share', '100%')]),
    ],
    undefined,
    texts.join(', '),
  )
}

const UNITS = [
  { unit: 'd', length: DAY, from: 10 * DAY },
  { unit: 'h', length: HOUR, from: 10 * HOUR },
  { unit: 'm', length: MINUTE, from: MINUTE },
  { unit: 's', length: SECOND, from: SECOND },
] as const

/** Four digits, in a unit that people would use: `91.2d`, `68.75m`. */
function printRounded(us: number): string {
  const { unit, length } = UNITS.find(({ from }) => us >= from) ?? { unit: 'ms', length: 1000 }
  return `${Math.max(0.001, Number((us / length).toPrecision(4)))}${unit}`
}

/** The scenario of a record alone. Advice needs a target that is missed, so by default it gets the next usual one. */
export function scenarioOfRecord(record: OutageRecord, { faults }: IncidentDraft): OutputEntry[] {
  const unavailability = record.downtime / record.known
  const allowed = record.allowed ?? USUAL_TARGETS.find(one => one < unavailability) ?? USUAL_TARGETS.at(-1)!
  const note = record.allowed === null ? 'the next usual SLO; write your own' : 'from --target'
  const target = `availability(${LONE_SERVICE}) >= ${printAvailability(Number(allowed.toPrecision(8)))}`
  return [
    entry('version', 1),
    entry(
      'name',
      quoted(record.period === null ? 'Model from past incidents' : `Model from the incidents of ${record.period}`),
    ),
    entry('horizon', '1y'),
    entry('services', [entry(LONE_SERVICE, [])]),
    entry('faults', faults),
    entry('expect', [entry('-', target, undefined, note)]),
  ]
}
