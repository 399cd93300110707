export interface TimedAction {
  readonly at: number
  readonly order: number
  readonly act: () => void
}

const before = (a: TimedAction, b: TimedAction): boolean => a.at < b.at || (a.at === b.at && a.order < b.order)

/** A binary heap of actions by time. The kernel's queue holds only plain data, and a search needs no snapshots. */
export class ActionQueue {
  readonly #heap: TimedAction[] = []
  #added = 0

  add(at: number, act: () => void): void {
    const heap = this.#heap
    const added = { at, order: this.#added++, act }
    let place = heap.length
    for (; place > 0 && before(added, heap[(place - 1) >> 1]); place = (place - 1) >> 1)
      heap[place] = heap[(place - 1) >> 1]
    heap[place] = added
  }

  /** The time of the first action; Infinity if there is none. */
  get next(): number {
    return this.#heap.length === 0 ? Infinity : this.#heap[0].at
  }

  take(): TimedAction {
    const heap = this.#heap
    const first = heap[0]
    const last = heap.pop()!
    if (heap.length === 0) return first
    let place = 0
    for (let child = 1; child < heap.length; child = 2 * place + 1) {
      if (child + 1 < heap.length && before(heap[child + 1], heap[child])) child += 1
      if (!before(heap[child], last)) break
      heap[place] = heap[child]
      place = child
    }
    heap[place] = last
    return first
  }
}
