import type { DiskState, EmbeddedScenario, SaveRequest } from '../../results/report/html/index.js'

/** The editor's side of the opened file. */
export interface DiskListener {
  /** The text in the editor. */
  text(): string
  /** Takes over the text of a scenario, and the files that it names. */
  load(scenario: EmbeddedScenario): void
  /** Called when `conflict`, `failure` or `isSaved` may have changed. */
  update(): void
}

/** Milliseconds to wait for a server that may have been suspended. */
const TIMEOUT = 15_000

const UNREACHABLE = 'The studio does not answer. It may have been ended in its terminal.'
const UNANSWERED = 'Not saved: the studio did not answer. Save again.'

/** Keeps the editor and the opened file in step. Where both have changed, it changes neither. */
export class DiskFile {
  readonly #address: string
  readonly #listener: DiskListener
  /** The version of the file on which the editor's text is based. */
  #base: { readonly version: string; readonly text: string }
  #latest: DiskState
  /** Requests run in turn. Otherwise a reading from before a save could arrive after it, and undo it in the editor. */
  #queue: Promise<void> = Promise.resolve()
  #isReachable = true
  #refusal = ''

  /** @param text the last text that could be read */
  constructor(address: string, state: DiskState, text: string, listener: DiskListener) {
    this.#address = address
    this.#listener = listener
    this.#base = { version: state.scenario === null ? '' : state.version, text }
    this.#latest = state
  }

  /** The file on disk, if the user has to choose between it and the editor's text. */
  get conflict(): DiskState | null {
    return this.#latest.version === this.#base.version ? null : this.#latest
  }

  /** Why the file is not followed, or why the last save failed; empty if all is well. */
  get failure(): string {
    return this.#isReachable ? this.#refusal : UNREACHABLE
  }

  get isSaved(): boolean {
    return this.conflict === null && this.#listener.text() === this.#base.text
  }

  poll(): Promise<void> {
    return this.#enqueue(async () => {
      const response = await this.#send({ headers: { 'if-none-match': `"${this.#latest.tag}"` } })
      if (response.status === 200) this.#receive(await response.json())
    })
  }

  /** @param over a conflict that the user has seen, and has chosen to overwrite */
  save(over?: DiskState): Promise<void> {
    return this.#enqueue(async () => {
      const request: SaveRequest = { base: (over ?? this.#base).version, text: this.#listener.text() }
      // This stays if no answer comes. The server may answer the next reading without having saved.
      this.#refusal = UNANSWERED
      const response = await this.#send({ method: 'PUT', body: JSON.stringify(request) })
      const hasState = response.ok || response.status === 409
      this.#refusal = hasState ? '' : `Not saved: ${await response.text()}.`
      if (!hasState) return
      const state: DiskState = await response.json()
      // The reply gives the version, unless another program has written since.
      if (response.ok) this.#base = { version: '', text: request.text }
      this.#receive(state)
    })
  }

  /** Replaces the editor's text by that on disk. */
  revert(): void {
    const { version, scenario } = this.#latest
    if (scenario === null) return
    this.#base = { version, text: scenario.text }
    this.#refusal = ''
    this.#listener.load(scenario)
    this.#listener.update()
  }

  #receive(state: DiskState): void {
    this.#latest = state
    const { version, scenario } = state
    if (scenario === null) return
    const text = this.#listener.text()
    if (scenario.text === this.#base.text) {
      this.#base = { version, text: scenario.text }
      this.#listener.load({ ...scenario, text })
      if (this.#refusal === UNANSWERED && this.isSaved) this.#refusal = ''
    } else if (text === this.#base.text || text === scenario.text) {
      this.revert()
    }
  }

  #send(request: RequestInit): Promise<Response> {
    // Under the page's own policy, `no-referrer`, a browser may hide the origin that the server checks.
    return fetch(this.#address, { ...request, referrerPolicy: 'same-origin', signal: AbortSignal.timeout(TIMEOUT) })
  }

  #enqueue(exchange: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      this.#isReachable = await exchange().then(
        () => true,
        () => false,
      )
      this.#listener.update()
    })
    return this.#queue
  }
}
