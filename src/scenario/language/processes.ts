import type { ProcessSettings, Supervisor } from '../services/processes.js'
import { byForm, isMapTree, isScalarTree, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { maybe, object, preset } from '../shape/object.js'
import { readingAside } from '../shape/reading.js'
import { choice, count, duration, flag, numberBetween, positiveDuration } from '../shape/scalar.js'
import type { Shape } from '../shape/shape.js'
import { type Tree, treeOf } from '../text/tree.js'

const startLimit = object({
  burst: preset(count(1, 1_000_000), 5, 'maximum number of starts within the interval'),
  interval: preset(positiveDuration, '10s', 'length of the interval'),
})

const long: Shape<Supervisor> = refine(
  object({
    'first-at-once': preset(flag, false, 'whether one restart without a delay comes first'),
    delay: preset(positiveDuration, '100ms', 'time from the end of the process to its restart'),
    factor: preset(numberBetween(1, 1_000), 1, 'each further delay is this many times longer'),
    'max-delay': preset(positiveDuration, '5m', 'the delay does not grow beyond this'),
    'reset-after': preset(positiveDuration, '10m', 'the delays begin again when the process has run for this long'),
    'start-limit': maybe(startLimit, 'the supervisor gives up after too many starts, until the fault ends'),
    watchdog: maybe(positiveDuration, 'a process that hangs for this long is killed'),
  }),
  (read): Supervisor => ({
    firstAtOnce: read['first-at-once'],
    delay: read.delay,
    factor: read.factor,
    maxDelay: Math.max(read.delay, read['max-delay']),
    resetAfter: read['reset-after'],
    startLimit: read['start-limit'],
    watchdog: read.watchdog,
  }),
)

/** The defaults of a unit with `Restart=always`, and of a container with `restartPolicy: Always`. */
const products = {
  systemd: { 'start-limit': {} },
  kubelet: { 'first-at-once': true, delay: '10s', factor: 2 },
} as const

const spelledOut = (name: string, { place }: Tree): Tree =>
  treeOf(name === 'kubelet' ? products.kubelet : products.systemd, place)

const short = refine(choice(['systemd', 'kubelet']), (name, tree) => long.read(spelledOut(name, tree), readingAside()))

export const supervisor: Shape<Supervisor> = {
  ...byForm([
    { when: isScalarTree, shape: short },
    { when: isMapTree, shape: long },
  ]),
  complete: tree => long.complete(tree.kind === 'scalar' ? spelledOut(tree.text, tree) : tree),
}

export const processSettings: Shape<ProcessSettings> = object({
  start: preset(time, '0s', 'time from a restart of the process until it serves'),
  shutdown: preset(time, '1s', 'time from SIGTERM until it exits; it works only on open requests meanwhile'),
  grace: preset(duration, '90s', 'time from SIGTERM until it is killed'),
  supervisor: maybe(supervisor, 'what restarts a process that died; without one it starts when the fault ends'),
})
