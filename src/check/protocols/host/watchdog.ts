import { Worker } from 'node:worker_threads'
import { escapeControls } from '../../../base/diagnostics/index.js'
import { threadId } from './thread-time.js'

// Nothing can interrupt a thread that waits in a system call, and `process.exit` would wait for it. So each thread
// writes what it calls to shared memory, and a further thread has the process ended when a call does not return.

/** The words of a board: a count of calls, the milliseconds that one may take (0 for any), its thread, and offsets of texts. */
const BEAT = 0
const LIMIT = 1
const THREAD = 2
const TEXTS = 3
const PARTS = 4
const HEAD = 4 * (TEXTS + PARTS)
const BOARD_BYTES = 16_384
const MOST_TEXT = 200

/** Milliseconds between two looks. The watchdog counts its looks, so the time of a suspended process does not count. */
const PERIOD = 250
/** A process that computes for more milliseconds of a period is not blocked. On a busy machine only these count. */
const IDLE = 5
/** Milliseconds for which a call may be blocked, however long it may compute. */
const MOST_BLOCKED = 12_000

const HELP = 'look for a call that waits, such as a read from a pipe or a socket, or for another process'

/** Plain text, so that it needs no file in a bundle. Without a supervisor, a thread can end its process only by a signal. */
const SOURCE = `
const { parentPort, workerData: supervisor } = require('node:worker_threads')
const watched = new Map()
const parent = process.ppid
const kill = () => process.kill(process.pid, 'SIGKILL')
let used = 0
function waitsForProcessor(thread) {
  try {
    return /\\) R /.test(require('node:fs').readFileSync('/proc/self/task/' + thread + '/stat', 'latin1'))
  } catch {
    return false
  }
}
function look(board, busy) {
  const { memory, words } = board
  const beat = Atomics.load(words, ${BEAT})
  const limit = Atomics.load(words, ${LIMIT})
  if (limit === 0 || beat !== board.beat) board.computed = board.blocked = 0
  else if (busy > ${IDLE} || waitsForProcessor(words[${THREAD}])) board.computed += Math.min(busy, ${PERIOD})
  else board.blocked += ${PERIOD}
  board.beat = beat
  if (board.computed <= limit && board.blocked <= ${MOST_BLOCKED}) return
  const bytes = Buffer.from(memory)
  const place = [...words.slice(${TEXTS})].map(at => bytes.toString('utf8', at, bytes.indexOf(0, at))).join('')
  const erase = require('node:tty').isatty(2) ? '\\r\\u001b[K' : ''
  watched.clear()
  try {
    require('node:fs').writeSync(supervisor ?? 2, erase + 'error: ' + place + ' does not return\\n  = help: ${HELP}\\n')
  } finally {
    if (supervisor === undefined) kill()
  }
}
parentPort.on('message', ({ name, boards }) => {
  watched.set(name, boards.map(memory => ({ memory, words: new Int32Array(memory, 0, ${TEXTS + PARTS}) })))
})
setInterval(() => {
  const { user, system } = process.cpuUsage()
  const busy = (user + system) / 1000 - used
  used += busy
  if (supervisor !== undefined && process.ppid !== parent) kill()
  for (const board of [...watched.values()].flat()) if (watched.size > 0) look(board, busy)
}, ${PERIOD})
`

export const newBoard = (): SharedArrayBuffer => new SharedArrayBuffer(BOARD_BYTES)

/** What one thread tells the watchdog. */
export class Board {
  readonly #words: Int32Array
  readonly #bytes: Buffer
  readonly #offsets = new Map<string, number>()
  #used = HEAD

  constructor(memory: SharedArrayBuffer) {
    this.#words = new Int32Array(memory, 0, TEXTS + PARTS)
    this.#words[THREAD] = threadId()
    this.#bytes = Buffer.from(memory)
  }

  get limit(): number {
    return this.#words[LIMIT]
  }

  set limit(milliseconds: number) {
    Atomics.add(this.#words, BEAT, 1)
    Atomics.store(this.#words, LIMIT, milliseconds)
  }

  /** A call begins. The parts of its place stay apart, because joining them would take as long as a step. */
  begin(member: string, relation: string, input: string): void {
    if (this.#used > BOARD_BYTES - 4096) {
      this.#offsets.clear()
      this.#used = HEAD
    }
    const words = this.#words
    words[BEAT] += 1
    words[TEXTS] = this.#offsetOf(member)
    words[TEXTS + 1] = this.#offsetOf(relation)
    words[TEXTS + 2] = this.#offsetOf(input)
  }

  calls(what: string): void {
    this.#words[TEXTS + 3] = this.#offsetOf(what)
  }

  #offsetOf(text: string): number {
    let offset = this.#offsets.get(text)
    if (offset !== undefined) return offset
    offset = this.#used
    this.#used += this.#bytes.write(escapeControls(text), offset, MOST_TEXT)
    this.#bytes[this.#used++] = 0
    this.#offsets.set(text, offset)
    return offset
  }
}

/** The thread that watches boards. It does not keep the process alive. */
export class Watchdog {
  readonly #thread: Worker

  /** @param supervisor the file descriptor of a pipe to a process that ends this one, and prints what it was told */
  constructor(supervisor?: number) {
    this.#thread = new Worker(SOURCE, { eval: true, execArgv: [], env: {}, workerData: supervisor })
    this.#thread.on('error', () => {}).unref()
  }

  /** Replaces the boards of this name. */
  watch(name: string, boards: readonly SharedArrayBuffer[]): void {
    this.#thread.postMessage({ name, boards })
  }

  /** Whether the process waits for the watchdog. It must while it awaits what may never happen. */
  set isAwaited(waits: boolean) {
    if (waits) this.#thread.ref()
    else this.#thread.unref()
  }
}
