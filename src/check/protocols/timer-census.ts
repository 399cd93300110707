import { quantile } from '../../base/distributions/index.js'
import { formatDuration } from '../../base/units/index.js'
import { placeIn } from './host/contract.js'
import type { Host } from './host/host.js'
import type { Timer } from './host/member.js'
import { isRuntimeTimer } from './host/runtime.js'
import { RECOVERY } from './search/liveness-phase.js'

/** A run without faults that has so many steps makes a search slow. */
const MANY_STEPS = 10_000
/** Enough to reach the user's line from the depth of the host. */
const STACK_FRAMES = 40

/** A timer as it was once set. */
interface Sighting {
  readonly name: string
  /** Microseconds. */
  readonly length: number
  /** The file and line that set it; null if that is unknown. */
  readonly place: string | null
}

/** Notes the timers of the runs without faults, to explain why the runs of a user's module are slow. */
export class TimerCensus {
  #longest: Sighting | null = null
  readonly #sightings = new Map<string, Sighting>()
  /** The longest run, which may have been stopped, and the present one. */
  #hosts: Host[] = []

  /** Adds itself to the present scheduler of a host. */
  watch(host: Host): void {
    const { scheduler } = host
    const counts = new Map<string, number>()
    this.#hosts = [...(this.#longestRun === undefined ? [] : [this.#longestRun]), host]
    host.scheduler = {
      ...scheduler,
      timerSet: (m, timer) => {
        scheduler.timerSet?.(m, timer)
        if (isRuntimeTimer(host.subject.protocol, timer.name)) return
        const count = (counts.get(timer.name) ?? 0) + 1
        counts.set(timer.name, count)
        this.#note(host, timer, count)
      },
    }
  }

  get isSlow(): boolean {
    return (this.#longestRun?.steps.length ?? 0) >= MANY_STEPS
  }

  /** For a line of progress; null if no timer has gone off. */
  summary(): string | null {
    const busiest = this.#busiest()
    return busiest && `${nameOf(busiest)} fires most, and ${nameOf(this.#longest!)} sets the length of a run`
  }

  /** For a note beside the verdict; null if no timer has gone off. */
  explanation(): string | null {
    const busiest = this.#busiest()
    if (busiest === null) return null
    const steps = this.#longestRun!.steps.length
    const percent = Math.round((100 * busiest.firings) / steps)
    return (
      `a run lasts up to ${RECOVERY} times the longest timer, which is ${detailsOf(this.#longest!)}. ` +
      `The timer that fires most is ${detailsOf(busiest)}, with ${percent}% of all steps. ` +
      'For a faster check, bring the two closer together'
    )
  }

  get #longestRun(): Host | undefined {
    return this.#hosts.toSorted((a, b) => b.steps.length - a.steps.length)[0]
  }

  #note({ subject }: Host, { name, law: distribution }: Timer, count: number): void {
    const length = quantile(distribution, 0.5)
    const isLongest = length > (this.#longest?.length ?? -1)
    // A stack takes as long as several steps, so it is read ever more rarely.
    const isPowerOfTwo = (count & (count - 1)) === 0
    if (!isLongest && !isPowerOfTwo) return
    const sighting = { name, length, place: subject.module && placeIn(presentStack(), subject.module) }
    if (isLongest) this.#longest = sighting
    // The host itself sets an interval again, so only its first stack has the user's line.
    if (sighting.place !== null || !this.#sightings.has(name)) this.#sightings.set(name, sighting)
  }

  #busiest(): (Sighting & { readonly firings: number }) | null {
    const firings = new Map<string, number>()
    for (const { kind, text } of this.#longestRun?.steps ?? [])
      if (kind === 'timer' && this.#sightings.has(text)) firings.set(text, (firings.get(text) ?? 0) + 1)
    const [most] = [...firings].sort((a, b) => b[1] - a[1])
    return most === undefined ? null : { ...this.#sightings.get(most[0])!, firings: most[1] }
  }
}

const nameOf = ({ name }: Sighting): string => `\`${name}\``

const detailsOf = (timer: Sighting): string =>
  `${nameOf(timer)} (${formatDuration(timer.length)}${timer.place === null ? '' : `, ${timer.place}`})`

function presentStack(): string {
  const limit = Error.stackTraceLimit
  Error.stackTraceLimit = STACK_FRAMES
  const { stack = '' } = new Error()
  Error.stackTraceLimit = limit
  return stack
}
