import { readMoment } from '../../../base/csv/index.js'
import {
  decodeText,
  type Problem,
  problem,
  renderText,
  say,
  whyNotText,
  words,
} from '../../../base/diagnostics/index.js'
import {
  fixedZone,
  type IncidentList,
  type IncidentOptions,
  MOST_INCIDENT_BYTES,
  type RowMatch,
  utcOf,
} from '../../../base/incidents/index.js'
import { parseDuration, unitLength } from '../../../base/units/index.js'
import { type ColorChoice, framePaintFor } from '../appearance.js'
import type { IncidentFlags } from '../commands/incident-options.js'
import type { Environment } from '../environment.js'
import { nameOf, readBytes } from '../input.js'
import { CliExit, type CliIo, EXIT } from '../io.js'
import { zoneNamed } from './named-zone.js'
import { readOr, refuse } from './reading.js'

/** A form of `nines calc` that reads a list of incidents. */
export interface IncidentCommand {
  /** `history` or `fit`, which errors show. */
  readonly form: string
  readonly flags: IncidentFlags
  readonly color: ColorChoice
  readonly environment: Environment
}

/** The result of a reader. For a problem, prints it and ends the command. */
export function orExit<T extends object>(result: T | Problem, { color, environment }: IncidentCommand): T {
  if (!('severity' in result && 'code' in result)) return result
  const paint = framePaintFor(color, environment.stderr, environment.env)
  environment.stderr.write(renderText([result], { sources: () => undefined, paint }))
  throw new CliExit(EXIT.usage)
}

/** The text of a file, or of standard input for `-`. */
export async function readIncidentText(file: string, command: IncidentCommand): Promise<string> {
  const bytes = await readBytes(command.environment, file, MOST_INCIDENT_BYTES + 1)
  const text = decodeText(bytes)
  const wrong = bytes.length > MOST_INCIDENT_BYTES ? TOO_LARGE : whyNotText(text)
  if (wrong === null) return orExit(withinMemory(text, file, command), command).text
  const help = [words(wrong.help)]
  return orExit<never>(problem('S136', 'error', say`${nameOf(file)} ${words(wrong.why)}`, { help }), command)
}

const TOO_LARGE = { why: 'is larger than 400 MB', help: 'export fewer columns or a shorter period' }

/** Bytes of the heap for each character, cell and row, measured with lists and logs in CSV and JSON. */
const NEEDED = { character: 2, cell: 60, row: 700 }

/** Node aborts without a message when its heap is full, so the need is estimated first. */
function withinMemory(
  text: string,
  file: string,
  { environment }: IncidentCommand,
): { readonly text: string } | Problem {
  const endOfRow = /^\s*(?:\{|\[\s*[{[])/.test(text.slice(0, 4000)) ? '}' : '\n'
  let needed = NEEDED.character * text.length
  for (let i = 0; i < text.length; i++) {
    const mark = text[i]
    if (mark === endOfRow) needed += NEEDED.row
    else if (mark === ',' || mark === ';' || mark === '\t') needed += NEEDED.cell
  }
  const limit = environment.heapLimit?.() ?? Infinity
  if (needed < limit) return { text }
  const [wanted, has] = [needed, limit].map(bytes => Math.ceil(bytes / 2 ** 20))
  const option = `NODE_OPTIONS=--max-old-space-size=${2 ** wanted.toString(2).length}`
  return problem(
    'S136',
    'error',
    say`${nameOf(file)} needs about ${words(`${wanted} MB of memory, and Node has ${has} MB`)}`,
    {
      help: [say`set ${option}, or export fewer columns or a shorter period`],
    },
  )
}

export function incidentOptionsOf({ form, flags, environment: io }: IncidentCommand): IncidentOptions {
  const wrong = (flag: string, text: string, reason: string): never =>
    refuse(reason, { before: ` ${form} --${flag}`, text }, io)
  const rowsOf = (flag: string, texts: readonly string[] = []): RowMatch[] =>
    texts.map(text => {
      const at = text.indexOf('=')
      const example = flag === 'planned' ? 'Type=maintenance' : '"impact=major,critical"'
      if (at < 1) wrong(flag, text, `this must be a column and its values, such as ${example}`)
      return { column: text.slice(0, at), values: text.slice(at + 1).split(',') }
    })
  const { unit, timeUnit, zone, dateOrder, decimal } = flags
  return {
    ...flags,
    ignore: flags.ignore?.flatMap(names => names.split(',')),
    down: flags.down?.split(','),
    unit:
      unit === undefined || unit === 'h:mm' || unit === 'm:ss'
        ? unit
        : (unitLength(unit) ?? wrong('unit', unit, 'the units are us, ms, s, m, h, d, w, y, h:mm and m:ss')),
    timeUnit:
      timeUnit === undefined || timeUnit === 'spreadsheet'
        ? timeUnit
        : (unitLength(timeUnit) ??
          wrong('time-unit', timeUnit, 'the units are us, ms, s, m, h, d, w, y and spreadsheet')),
    dateOrder: dateOrder && ({ dmy: 'd/m/y', mdy: 'm/d/y', ymd: 'y/m/d' } as const)[dateOrder],
    decimal: decimal && `decimal-${decimal}`,
    zone:
      zone === undefined
        ? undefined
        : (fixedZone(zone) ??
          (/^[a-z]{3}$/i.test(zone) && !/^[cew]et$/i.test(zone) ? null : zoneNamed(zone)) ??
          wrong('zone', zone, 'this must be a name such as Europe/Berlin, or an offset such as +02:00')),
    zoneNamed,
    filters: [
      ...rowsOf('only', flags.only).map(rows => ({ ...rows, keep: true })),
      ...rowsOf('except', flags.except).map(rows => ({ ...rows, keep: false })),
    ],
    planned: rowsOf('planned', flags.planned),
    partial: flags.partial?.map(text => {
      const [, rows, percent] = /^(.*):\s*(\d+(?:\.\d+)?)\s*%$/.exec(text) ?? []
      if (!(Number(percent) > 0 && Number(percent) <= 100))
        wrong('partial', text, 'this must end with a share above 0% and up to 100%, as in impact=minor:30%')
      return { ...rowsOf('partial', [rows])[0], share: Number(percent) / 100 }
    }),
  }
}

/** The times of `--from` and `--to` on the scale of a list; null for one that is not given. */
export function periodOf(
  list: IncidentList,
  { form, flags, environment }: IncidentCommand,
): { readonly from: number | null; readonly to: number | null } {
  const [from, to] = (['from', 'to'] as const).map(flag => {
    const text = flags[flag]
    return text === undefined ? null : timeOf(list, { before: ` ${form} --${flag}`, text }, environment)
  })
  if (from !== null && to !== null && to <= from) {
    refuse(
      'the period must end after `--from`; its end is not included',
      { before: ` ${form} --to`, text: flags.to as string },
      environment,
    )
  }
  return { from, to }
}

function timeOf(
  { dated, zone }: IncidentList,
  written: { readonly before: string; readonly text: string },
  io: CliIo,
): number {
  const text = written.text.trim()
  if (!dated) {
    if (text === '0') return 0
    if (readMoment(text).length > 0)
      refuse('the file has no dates; write the time since its start, such as 30d', written, io)
    return readOr(parseDuration, written, io)
  }
  const whole = /^\d{4}$/.test(text) ? `${text}-01-01` : /^\d{4}-\d\d$/.test(text) ? `${text}-01` : text
  const meanings = readMoment(whole, (local, name) => (name === undefined ? utcOf(zone, local) : null))
  if (meanings.length === 1) return meanings[0].value
  return refuse('this must be a date such as 2025-01-31, or a time such as 2025-01-31T10:42', written, io)
}

/** Null unless the text is the JSON of `calc history`. */
export function historyIn(text: string): object | null {
  if (!text.trimStart().startsWith('{')) return null
  try {
    const document = JSON.parse(text)
    return document.form === 'history' ? document : null
  } catch {
    // It may be a list with an object in each line.
    return null
  }
}
