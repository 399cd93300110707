import type { Scenario } from '../../scenario/index.js'
import type { TrialSummary } from '../../simulate/tallies/index.js'
import { digestsOfReleases, upgradeTrial } from '../../stored/index.js'

/** The trials in parts, or in a file of `--resume`. */
export class KnownTrials {
  /** JSON by digest and number. Buffers lie outside the heap, which the study needs. */
  readonly #trials = new Map<string, Buffer>()
  readonly #digests = new Map<string, readonly string[]>()
  readonly #writer: string
  readonly #reader: string

  /**
   * @param writer the version that simulated the trials that name none
   * @param reader this version
   */
  constructor(writer: string, reader: string) {
    this.#writer = writer
    this.#reader = reader
  }

  get size(): number {
    return this.#trials.size
  }

  add(digest: string, trial: number, json: Buffer): void {
    this.#trials.set(`${digest} ${trial}`, json)
  }

  /** A trial of another version than this one has `simulatedBy`. */
  get(digest: string, trial: number, scenario: Scenario): TrialSummary | undefined {
    if (!this.#digests.has(digest))
      this.#digests.set(digest, this.#writer === this.#reader ? [digest] : digestsOfReleases(scenario))
    for (const stored of this.#digests.get(digest)!) {
      const json = this.#trials.get(`${stored} ${trial}`)
      if (json === undefined) continue
      const upgraded = upgradeTrial(JSON.parse(json.toString()), scenario)
      if (upgraded === null) continue
      const { simulatedBy = this.#writer, ...summary } = upgraded
      return simulatedBy === this.#reader ? summary : { ...summary, simulatedBy }
    }
    return undefined
  }
}
