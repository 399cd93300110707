/** A walk is a run without a clock that drives it. It gives a search many more tries at an order of messages. */
import { SeedTree } from '../../../../base/random/index.js'
import { Host } from '../../host/host.js'
import { runtimeOf } from '../../host/runtime.js'
import { Monitor } from '../../properties/monitor.js'
import { type FaultKind, losesMessages, type Subject } from '../../subject.js'
import { RandomChoices } from '../random-choices.js'
import type { Recipe, Run } from '../recipe.js'
import { leaveOneDown, settle } from '../settle.js'
import { Swarm } from '../swarm.js'
import { TimedHost } from '../timed-host.js'
import { Features } from './features.js'
import { Moves } from './moves.js'
import { RandomWalker } from './random-walker.js'
import { ReignWalker } from './reign-walker.js'
import { TurnWalker } from './turn-walker.js'

/** Messages wait for any time, and timers are late as in a pause. */
const NEEDED: readonly FaultKind[] = ['delay', 'reorder', 'pause']

/** The built-in protocols need hundreds of steps before a bug can show, and so do the connections of a Node program. */
export const allowsWalks = ({ module, protocol, faults }: Subject): boolean =>
  module !== null && !protocol.opaque && runtimeOf(protocol) === undefined && NEEDED.every(kind => faults.has(kind))

/** One walk, and the liveness phase after it. */
export function walk(subject: Subject, { seed, streams, walk: kind }: Recipe): Run {
  const seeds = new SeedTree(seed).branch('walk')
  const parts = streams.map(([step, number]) => ({ step, stream: seeds.stream(String(number)) }))
  const random = new RandomChoices(parts[0].stream)
  const swarm = new Swarm(subject, random, 0)
  const monitor = new Monitor(subject)
  const host = new Host(subject, swarm.drift, { draw: () => 0 }, monitor)
  const line = new TimedHost(host, random)
  const moves = new Moves(line, swarm)
  const walker =
    kind === 'turns'
      ? new TurnWalker(moves, parts)
      : kind === 'reigns'
        ? new ReignWalker(moves)
        : new RandomWalker(moves)
  const features = kind === 'turns' ? new Features(host, parts.at(-1)!.step) : null
  host.scheduler = {
    draw: distribution => line.draw(distribution),
    sent: envelope => (envelope.from === envelope.to ? line.deliverInOrder(envelope, 1) : walker.sent(envelope)),
    persisted: walker.delaysSyncs ? undefined : m => line.sync(m, 0),
    observed: observation => moves.clients.observed(observation),
    stepped: features === null ? undefined : step => features.stepped(step),
  }
  host.start()
  walker.walk()
  leaveOneDown(line, swarm)
  const told = settle(host, monitor, losesMessages(subject))
  const { violation, overlapped, events, conditions } = monitor
  return {
    host,
    told,
    reached: conditions.reached,
    steps: host.steps.length,
    states: features?.found ?? [],
    faults: swarm.counts,
    overlapped,
    events,
    violation,
  }
}
