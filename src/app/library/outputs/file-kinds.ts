/**
 * Tells what an existing file is, so that an option replaces only what `nines` wrote, and only of its own kind. After
 * `--trace *.yaml`, the first scenario is the value of the option. A file that is not recognised is never replaced.
 */
import { decodeText } from '../../../base/diagnostics/index.js'
import { isPrintedScenario } from './printed-scenario.js'
import { isReportInProse } from './reports-in-prose.js'

/** A file of `--save-advice` begins with this line. */
export const ADVICE_MARK = '# Written by `nines --save-advice`, which replaces this file while it has this line.'

/** The beginning of a file that is enough to tell its kind. A printed scenario or a report in Markdown is needed whole. */
export const HEAD_BYTES = 2 ** 25

/** The first kind that fits counts. Each sign is one that other programs and people do not write. */
const KINDS = {
  'saved advice': (text: string) => text.startsWith(ADVICE_MARK),
  'a printed scenario': isPrintedScenario,
  'a counterexample': /^\w.*\nschedule:\s+(?:\{ )?version: \d+,?\s+service: /s,
  'a baseline': (text: string) => formatIn(text) === 'baseline',
  'a part': (text: string) => formatIn(text) === 'part',
  'a result in JSON': (text: string) => ![null, 'resume'].includes(formatIn(text)) || text === '[]\n',
  'a JSON Schema of scenarios': /^\{\s*"\$schema".*"title": ?"nines scenario"/s,
  'a trace': /^\{"time":-?\d+,"level":/,
  'a trace for Perfetto': /^\{"traceEvents":\[\n\{"ph":"M","name":"process_name","pid":\d+,"tid":\d+,"args"/,
  'a web page': /^<!doctype html>.*\n.*\n.*<meta name="generator" content="nines /,
  'an SVG picture':
    /^<svg xmlns="[^"]*" (?:class="system-picture" role="img" |role="img" [^>]* font-family="Helvetica, Arial, sans-serif" font-size="12" fill=)/,
  'a JUnit report':
    /^<\?xml[^>]*>\n<testsuites>\n(?:<\/testsuites>| {2}<testsuite name="[^"]*" tests="\d+" failures="\d+" errors="\d+" skipped="\d+" time="0">)/,
  'a Mermaid diagram': /^flowchart TB\n {2}accTitle: .*\n {2}classDef service fill:/s,
  'a text of OpenMetrics': /^# TYPE nines_/,
  'a result in CSV': /^(?:variant,(?:trial,service|.*metric,value,low,high)|input,range,total),/,
  'a report in text or Markdown': isReportInProse,
} as const

export type FileKind = keyof typeof KINDS

const OF_FORMAT: Readonly<Record<string, FileKind>> = {
  json: 'a result in JSON',
  html: 'a web page',
  svg: 'an SVG picture',
  junit: 'a JUnit report',
  csv: 'a result in CSV',
  yaml: 'a printed scenario',
  mermaid: 'a Mermaid diagram',
  perfetto: 'a trace for Perfetto',
  openmetrics: 'a text of OpenMetrics',
}

export const kindOfFormat = (format: string): FileKind => OF_FORMAT[format] ?? 'a report in text or Markdown'

/** Whether a file of this kind may replace one that begins with these bytes. */
export function mayReplace(kind: FileKind, bytes: Uint8Array): boolean {
  // Git and the shells of Windows may change the line breaks and the encoding.
  const text = decodeText(bytes).replaceAll('\r\n', '\n')
  return text.trim() === '' || recogniseKind(text) === kind
}

/** Null for any file that `nines` did not write, such as a scenario, a list of incidents or a document. */
function recogniseKind(text: string): FileKind | null {
  const fits = (kind: FileKind): boolean => {
    const sign = KINDS[kind]
    return sign instanceof RegExp ? sign.test(text) : sign(text)
  }
  return (Object.keys(KINDS) as FileKind[]).find(fits) ?? null
}

/** `run` for a JSON document of the format `nines.run/1`, and `fit` for that of `calc fit`; null for other files. */
function formatIn(text: string): string | null {
  const ofCalculator = /^\{\s*"version": ?1,\s*"form": ?"(history|fit)"/
  // A formatter may have sorted the keys of a baseline or a part.
  const named = /^(?:\[\s*)?\{\s*(?:"checksum": ?"\w+",\s*)?"format": ?"nines\.([\w-]+)/
  return (named.exec(text) ?? ofCalculator.exec(text))?.[1] ?? null
}
