import type { SystemLink } from '../../index.js'
import type { Card } from './cards.js'
import { type Box, codeWidth, largest, type Point, type Size, TITLE, textWidth } from './geometry.js'
import { figureOf, figureWidth, type Matrix, SYMBOL } from './matrix.js'

/** A system with a place for everything. */
export interface Diagram extends Size, Matrix {
  readonly cards: readonly (Card & Box)[]
  readonly clients: readonly (NonNullable<Card['clients']> & Box)[]
  readonly lines: readonly Line[]
  /** The links that have no line, in words. */
  readonly notDrawn?: readonly string[]
}

export interface Line {
  readonly kind: SystemLink['kind'] | 'requests' | 'runs on' | 'replication'
  readonly points: readonly Point[]
  /** The largest radius of its bends. */
  readonly radius: number
  readonly isPale?: boolean
}

export const CARD_PADDING = 11
export const LINE_HEIGHT = 15

export function cardSize({ title, lines, finding }: Card): Size {
  const marks =
    finding === undefined ? 0 : Number(finding.isSinglePoint) * SYMBOL + figureWidth(figureOf(finding.share))
  const widths = [codeWidth(title, TITLE) + marks, ...lines.map(line => textWidth(line))]
  return { width: Math.max(96, largest(widths) + 2 * CARD_PADDING), height: 30 + lines.length * LINE_HEIGHT }
}

export const clientsSize = ({ title, load }: NonNullable<Card['clients']>): Size => ({
  width: Math.max(codeWidth(title), textWidth(load)) + 46,
  height: 38,
})
