import type { SystemPart } from '../../index.js'
import { percent } from '../format/percent-text.js'
import { type Column, depthOf, leavesOf, nameOfColumn } from './columns.js'
import { type Box, codeWidth, largest, NAME, type Size, STACK, sum, textWidth } from './geometry.js'
import { LEAST_SHARE, type Mark, type Marks } from './marks.js'
import type { Chip, Row } from './rows.js'

/** A box of the picture that stands for parts of the system. */
export interface PartBox extends Box, Omit<Mark, 'share'> {
  readonly parts: readonly SystemPart[]
  readonly title: string
  /** The kind of a domain, or the spread of nodes. */
  readonly note: string
  /** Its share of the downtime as it is written; empty if there is none, or if the row has it. */
  readonly figure: string
  /** The share that decides its colour: that of all parts that are equal to it. */
  readonly heat: number
}

/** Rows of nodes across columns of domains. */
export interface Matrix {
  readonly domains: readonly PartBox[]
  readonly nodes: readonly PartBox[]
  /** One for each row, with the share that its nodes have together. */
  readonly bands: readonly (Box & { readonly figure: string })[]
}

export const CHIP = 24
export const HEADER = 26
/** The room for one symbol before a name. */
export const SYMBOL = 16
export const INSET = 8
const GAP = 6
/** The gap between a primary and its replica. */
const ARROW = 22
const PADDING = 10
const BAND_PADDING = 7
/** The width up to which the nodes of a row stand in one line. */
const USUAL_WIDTH = 480

export const figureOf = (share: number): string => (share < LEAST_SHARE ? '' : percent(Math.min(share, 1), 1))
export const figureWidth = (figure: string): number => (figure === '' ? 0 : textWidth(figure, NAME) + 10)
export const symbolsWidth = ({ isSinglePoint, faults }: Omit<Mark, 'share'>): number =>
  SYMBOL * (Number(isSinglePoint) + Math.sign(faults.length))

type Label = Omit<PartBox, keyof Box>

/** Measures the matrix. The heights and places of its rows are left to the caller, who aligns them with services. */
export class MatrixLayout {
  readonly width: number
  /** The room that the boxes of domains need above the first row, and below the last. */
  readonly above: number
  readonly below: number
  readonly rowHeights: readonly number[]
  readonly #columns: readonly Column[]
  readonly #marks: Marks
  readonly #rows: readonly MeasuredRow[]
  readonly #leafWidths: ReadonlyMap<Column, number>
  readonly #siblings: readonly Column[]

  constructor(columns: readonly Column[], rows: readonly Row[], marks: Marks) {
    const leaves = leavesOf(columns)
    const depth = depthOf(columns)
    const all = (some: readonly Column[]): Column[] => some.flatMap(column => [column, ...all(column.children)])
    this.#columns = columns
    this.#siblings = all(columns)
    this.#marks = marks
    this.#rows = rows.map(row => measuredRow(row, marks, USUAL_WIDTH / leaves.length))
    this.#leafWidths = new Map(leaves.map((leaf, i) => [leaf, largest(this.#rows.map(row => row.cellWidths[i]))]))
    this.above = depth === 0 ? 0 : depth * (HEADER + INSET)
    this.below = depth * INSET
    this.rowHeights = this.#rows.map(({ height }) => height)
    const figures = largest(this.#rows.map(({ figure }) => figureWidth(figure)))
    this.width = this.#margin + this.#widthOfAll(columns) + (figures === 0 ? this.#margin : figures + PADDING)
  }

  /** Bands reach beyond the boxes that they cross. */
  get #margin(): number {
    return this.above === 0 ? 0 : INSET
  }

  /** @param spans the top and the height of each row */
  placed(left: number, top: number, bottom: number, spans: readonly (readonly [number, number])[]): Matrix {
    const domains: PartBox[] = []
    const cells: { x: number; width: number }[] = []
    const place = (columns: readonly Column[], from: number, room: number, depth: number): void => {
      const spare = (room - this.#widthOfAll(columns)) / columns.length
      let x = from
      for (const column of columns) {
        const width = this.#widthOf(column) + spare
        const y = top + depth * (HEADER + INSET)
        if (column.domains.length > 0)
          domains.push({ ...this.#labelOf(column), x, y, width, height: bottom - depth * INSET - y })
        if (column.children.length > 0) place(column.children, x + INSET, width - 2 * INSET, depth + 1)
        else cells.push({ x, width })
        x += width + PADDING
      }
    }
    place(this.#columns, left + this.#margin, this.#widthOfAll(this.#columns), 0)
    const nodes: PartBox[] = []
    for (const [r, row] of this.#rows.entries()) {
      const y = spans[r][0] + (spans[r][1] - row.height) / 2 + BAND_PADDING
      for (const [c, chips] of row.cells.entries()) {
        for (const [i, chip] of chips.entries()) {
          const { width, height } = row.chip
          const start = this.above === 0 ? PADDING : (cells[c].width - row.cellWidths[c]) / 2 + PADDING
          const at = {
            x: cells[c].x + start + (i % row.perLine) * (width + row.gap),
            y: y + Math.floor(i / row.perLine) * (height + row.gap),
          }
          nodes.push({ ...chip, ...at, width, height })
        }
      }
    }
    const bands = spans.map(([y, height], r) => ({
      x: left,
      y,
      width: this.width,
      height,
      figure: this.#rows[r].figure,
    }))
    return { domains, nodes, bands }
  }

  #labelOf(column: Column): Label {
    const { domains } = column
    const name = nameOfColumn(column)
    const { share, ...mark } = this.#marks.of(domains)
    const [{ kind }] = domains
    const equal = this.#siblings.filter(
      other => other.domains[0]?.kind === kind && this.#marks.keyOf(other.domains[0]) === this.#marks.keyOf(domains[0]),
    )
    return {
      ...mark,
      parts: domains,
      note: name.kind,
      title: name.title,
      figure: figureOf(share),
      heat: share < LEAST_SHARE ? 0 : this.#marks.of(equal.flatMap(other => other.domains)).share,
    }
  }

  #widthOfAll(columns: readonly Column[]): number {
    return sum(columns.map(column => this.#widthOf(column) + PADDING)) - (columns.length > 0 ? PADDING : 0)
  }

  #widthOf(column: Column): number {
    const content = this.#leafWidths.get(column) ?? this.#widthOfAll(column.children) + 2 * INSET
    if (column.domains.length === 0) return content
    const label = this.#labelOf(column)
    const text = textWidth(`${label.note} `) + codeWidth(label.title) + figureWidth(label.figure)
    return Math.max(content, text + symbolsWidth(label) + 2 * PADDING + 4)
  }
}

interface MeasuredRow {
  readonly cells: readonly (readonly Label[])[]
  /** All chips of a row have one size. */
  readonly chip: Size
  readonly gap: number
  readonly perLine: number
  readonly cellWidths: readonly number[]
  readonly height: number
  readonly figure: string
}

const headHeight = ({ note }: Label): number => CHIP + (note === '' ? 0 : 13)

function measuredRow({ cells }: Row, marks: Marks, usualWidth: number): MeasuredRow {
  const chips = cells.flat()
  const nodes = chips.flatMap(chip => chip.nodes)
  const together = marks.of(nodes).share
  const eachOf = (chip: Chip): number => marks.of(chip.nodes).share / chip.nodes.length
  // Equal nodes are one cause, so their share is written once.
  const isOneCause = chips.length > 1 && chips.every(chip => Math.abs(eachOf(chip) - eachOf(chips[0])) < 1e-9)
  const labelOf = ({ nodes: parts, title, note }: Chip): Label => {
    const { share, ...mark } = marks.of(parts)
    return {
      ...mark,
      parts,
      title,
      note,
      figure: isOneCause ? '' : figureOf(share),
      heat: isOneCause ? together : share,
    }
  }
  const labelled = cells.map(cell => cell.map(labelOf))
  const widthOf = (label: Label): number =>
    Math.max(symbolsWidth(label) + codeWidth(label.title, NAME) + figureWidth(label.figure), textWidth(label.note)) +
    2 * INSET
  const all = labelled.flat()
  const chip = { width: largest(all.map(widthOf)), height: largest(all.map(headHeight)) }
  const hasArrow = chips.length === 2 && chips.some(({ note }) => note === 'replica')
  const gap = hasArrow ? ARROW : GAP + (chips.some(one => one.nodes.length > 1) ? STACK : 0)
  const most = largest(cells.map(cell => cell.length))
  const lines = Math.ceil(most / Math.max(1, Math.floor((usualWidth + gap) / (chip.width + gap))))
  const perLine = Math.ceil(most / lines)
  return {
    cells: labelled,
    chip,
    gap,
    perLine,
    cellWidths: cells.map(cell => Math.min(cell.length, perLine) * (chip.width + gap) - gap + 2 * PADDING),
    height: lines * (chip.height + gap) - gap + 2 * BAND_PADDING,
    figure: isOneCause ? figureOf(together) : '',
  }
}
