import type { TrialRow } from '../../results/index.js'
import { TrialColumns } from '../../results/report/index.js'
import type { Files } from './environment.js'

const ROWS_IN_MEMORY = 2000

interface Section {
  readonly earlier: (() => string)[]
  latest: TrialRow[]
}

/** The rows of CSV output. Its columns are known only after the last trial, so most rows wait on disk. */
export class TrialTable {
  readonly #columns = new TrialColumns()
  readonly #sections: Section[] = []
  readonly #files: Files
  readonly #service: string | undefined

  /** @param service the only one whose rows are kept */
  constructor(files: Files, service: string | undefined) {
    this.#files = files
    this.#service = service
  }

  /** @param place of the scenario or variant in the output */
  add(place: number, rows: readonly TrialRow[]): void {
    const section = (this.#sections[place] ??= { earlier: [], latest: [] })
    for (const row of rows) {
      if (row.service !== (this.#service ?? row.service)) continue
      this.#columns.add(row)
      if (section.latest.push(row) < ROWS_IN_MEMORY) continue
      section.earlier.push(this.#files.setAside(JSON.stringify(section.latest)))
      section.latest = []
    }
  }

  *pieces(): Generator<string> {
    yield this.#columns.header()
    for (const { earlier, latest } of this.#sections.filter(Boolean)) {
      for (const read of earlier) yield this.#columns.lines(JSON.parse(read()))
      yield this.#columns.lines(latest)
    }
  }
}
