import { displayWidth } from '../../../base/diagnostics/index.js'
import { forTerminal } from '../format/escape.js'
import { cut } from '../format/width.js'

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Size {
  readonly width: number
  readonly height: number
}

export interface Box extends Point, Size {}

/** Font sizes. Users' names stand in code type, and everything else in the type of the page. */
export const TITLE = 13.5
export const NAME = 12
export const NOTE = 11.5

/** The offset of the second outline behind a box that stands for several parts. */
export const STACK = 3

const LONGEST_NAME = 24

/** Widths are estimated, because there is no font to measure. Paddings absorb the error. */
export const codeWidth = (text: string, size = NAME): number => Math.ceil(displayWidth(text) * size * 0.61)

export function textWidth(text: string, size = NOTE): number {
  const narrow = text.match(/[ ijltfr.,:'()/-]/g)?.length ?? 0
  const wide = text.match(/[mwMW%@<>×]/g)?.length ?? 0
  return Math.ceil((displayWidth(text) * 0.57 - narrow * 0.27 + wide * 0.33) * size)
}

/** A name that fits a box. It keeps its end, where the names of a group differ. */
export function shortened(name: string, columns = LONGEST_NAME): string {
  const text = forTerminal(name)
  if (displayWidth(text) <= columns) return text
  const tail = [...text].slice(-4).join('')
  return cut(text, columns - displayWidth(tail), '…') + tail
}

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)
export const largest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0)

/** Items with equal keys, in the order of their first appearance. */
export function groupedBy<T>(items: readonly T[], keyOf: (item: T) => unknown): T[][] {
  return [...Map.groupBy(items, keyOf).values()]
}

/** A name without its numbers: equal for `shard-1` and `shard-12`. */
export const stemOf = (name: string): string => name.replace(/\d+/g, '#')
