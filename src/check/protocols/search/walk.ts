/** A walk is a short run without a clock that drives it. It gives a search many more tries at an order of messages. */
import { SeedTree } from '../../../base/random/index.js'
import { Host } from '../host/host.js'
import { runtimeOf } from '../host/runtime.js'
import { Monitor } from '../properties/monitor.js'
import { type FaultKind, losesMessages, type Subject } from '../subject.js'
import { Clients } from './clients.js'
import { Features } from './features.js'
import { RandomChoices } from './random-choices.js'
import type { Recipe, Run } from './recipe.js'
import { leaveOneDown, settle } from './settle.js'
import { Swarm } from './swarm.js'
import { TimedHost } from './timed-host.js'
import { Walker } from './walker.js'

/** The turns of a new walk and of a continuation, of which each draws one. */
const TURNS = { first: [8, 12, 24], further: [4, 6, 10] }
/** The most steps of a turn on average, for each member. */
const MOST_STEPS = 30

/** Messages wait for any time, and timers are late as in a pause. */
const NEEDED: readonly FaultKind[] = ['delay', 'reorder', 'pause']

/** The built-in protocols need hundreds of steps before a bug can show, and so do the connections of a Node program. */
export const allowsWalks = ({ module, protocol, faults }: Subject): boolean =>
  module !== null && !protocol.opaque && runtimeOf(protocol) === undefined && NEEDED.every(kind => faults.has(kind))

/** One walk, and the liveness phase after it. */
export function walk(subject: Subject, { seed, streams }: Recipe): Run {
  const seeds = new SeedTree(seed).branch('walk')
  const streamFor = (part: number) => seeds.stream(String(streams[part][1]))
  const random = new RandomChoices(streamFor(0))
  const swarm = new Swarm(subject, random, 0)
  const monitor = new Monitor(subject)
  const host = new Host(subject, swarm.drift, { draw: () => 0 }, monitor)
  const line = new TimedHost(host, random)
  const clients = new Clients(line, swarm, 1)
  const walker = new Walker(line, swarm, clients)
  const features = new Features(host, streams.at(-1)![0])
  host.scheduler = {
    draw: distribution => line.draw(distribution),
    sent: envelope => walker.sent(envelope),
    persisted: m => line.sync(m, 0),
    observed: observation => clients.observed(observation),
    stepped: step => features.stepped(step),
  }
  host.start()
  for (let part = 0; part < streams.length; part++) {
    if (part > 0) {
      random.stream = streamFor(part)
      walker.branch()
    }
    const turns = random.pick(part === 0 ? TURNS.first : TURNS.further)
    const lastTurn = walker.turns + turns
    const lastStep = streams[part + 1]?.[0] ?? host.steps.length + turns * MOST_STEPS * host.members.length
    while (monitor.violation === null && host.steps.length < lastStep && walker.turns <= lastTurn) walker.advance()
  }
  leaveOneDown(line, swarm)
  const told = settle(host, monitor, losesMessages(subject))
  const { violation, overlapped, events, conditions } = monitor
  return {
    host,
    told,
    reached: conditions.reached,
    steps: host.steps.length,
    states: features.found,
    faults: swarm.counts,
    overlapped,
    events,
    violation,
  }
}
