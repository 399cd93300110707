import { quantile } from '../../../base/distributions/index.js'
import { SeedTree } from '../../../base/random/index.js'
import { audit } from '../host/audit.js'
import { guarded, stoppable, terminations } from '../host/guard.js'
import { Host } from '../host/host.js'
import { START_LATE } from '../host/runtime.js'
import { receiving, stepOf } from '../host/step.js'
import { PERSISTED, READ_CLOCK, READ_WALL_CLOCK, SENT } from '../properties/exercise.js'
import { Monitor } from '../properties/monitor.js'
import { decidesOnce, losesMessages, type Subject } from '../subject.js'
import { Aim } from './aim.js'
import { Clients } from './clients.js'
import { Coverage } from './coverage.js'
import { hasLongPauses, LongPauses } from './long-pauses.js'
import { Nemesis } from './nemesis.js'
import { Network } from './network.js'
import { Priorities } from './priorities.js'
import { ProcessFaults } from './process-faults.js'
import { Races } from './races.js'
import { RandomChoices } from './random-choices.js'
import type { Outcome, Recipe, Run } from './recipe.js'
import { leaveOneDown, settle } from './settle.js'
import { Swarm } from './swarm.js'
import { START_WINDOW, TimedHost } from './timed-host.js'
import { walk } from './walks/walk.js'

/** Faults last for at most so many steps for each member. A run gets more if six time-outs need them. */
const STEPS = 1000
const MOST_STEPS = 30_000

/** With `slow-disk`: the mean times of a sync in units of the members' timeout, and the probability that a disk is slow. */
const SLOW_SYNCS = [0.02, 0.1, 0.3]
const SLOW_DISK_CHANCE = 0.7

/** An audit takes as long as dozens of runs. */
function isAudited({ streams, walk }: Recipe): boolean {
  const [, number] = streams.at(-1)!
  return walk === undefined && (number <= 4 || number % 256 === 0)
}

/** The outcomes up to the first failure. If the search is stopped, the last runs are missing. */
export function outcomesOf(subject: Subject, recipes: readonly Recipe[], mayStop = true): Outcome[] {
  const outcomes: Outcome[] = []
  const runRest = (): void => {
    dropTerminated()
    for (const recipe of recipes.slice(outcomes.length)) {
      if (outcomes.at(-1)?.violation) return
      const run = (of: Subject): Run => execute(of, recipe)
      const { host: _, told: __, ...outcome } = isAudited(recipe) ? audit(subject, run) : run(subject)
      const omissions = subject.protocol.omissions?.()
      outcomes.push(omissions === undefined ? outcome : { ...outcome, omissions })
    }
  }
  let attempt = { terminations: terminations(), firstRun: 0 }
  /** No outcome of an attempt that was terminated counts, because nothing shows which of its runs was hit. */
  function dropTerminated(): void {
    if (terminations() !== attempt.terminations) outcomes.length = attempt.firstRun
    attempt = { terminations: terminations(), firstRun: outcomes.length }
  }
  if (mayStop) stoppable(() => guarded(runRest))
  else guarded(runRest)
  dropTerminated()
  return outcomes
}

/** One run with faults, and the liveness phase after it. */
export function execute(given: Subject, recipe: Recipe): Run {
  if (recipe.walk !== undefined) return walk(given, recipe)
  // Some faults must outlast a wait that is far longer than the detection, such as a promotion.
  const isSlow = given.longestWait > 10 * given.timeout && recipe.streams[0][1] % 4 === 3
  const subject = isSlow ? { ...given, timeout: given.longestWait } : given
  const seeds = new SeedTree(recipe.seed).branch('check')
  const streamOf = (part: number) => seeds.stream(String(recipe.streams[part][1]))
  const random = new RandomChoices(streamOf(0))
  // With priorities the order of messages does not depend on times, so such a run starts no races, like the first.
  const swarm = new Swarm(subject, random, recipe.depth === 0 ? recipe.streams[0][1] : 0)
  const monitor = new Monitor(subject)
  const host = new Host(subject, swarm.drift, { draw: () => 0 }, monitor)
  const line = new TimedHost(host, random)
  const size = host.members.length
  const length = (subject.timeout * random.pick([4, 8, 15, 30])) / (decidesOnce(subject) ? 10 : 1)
  const most = Math.max(size * STEPS, Math.min(MOST_STEPS, 6 * subject.behaviour.pace))
  const steps = recipe.steps ?? Math.ceil((most * (recipe.depth === 0 ? 1000 : random.pick([8, 32, 128, 512]))) / 1000)
  const priorities = recipe.depth === 0 ? null : new Priorities(random, size * size + size, steps, recipe.depth)
  const longPauses = hasLongPauses(subject, recipe.streams[0][1]) ? new LongPauses(line, swarm) : null
  const states = installScheduler(line, swarm, priorities, longPauses)
  const late = host.runtime === undefined ? [] : [...host.members.keys()]
  host.start(late)
  for (const m of late) line.attempt(stepOf('timer', m, { text: START_LATE }))
  const starves = subject.faults.has('delay')
  for (let part = 0; part < recipe.streams.length; part++) {
    if (part > 0) random.stream = streamOf(part)
    const last = recipe.streams[part + 1]?.[0] ?? host.steps.length + steps
    // Long pauses do not count against the length of a run.
    const end =
      Math.max(host.now, late.length > 0 ? START_WINDOW : 0) +
      (recipe.steps === undefined ? length : subject.timeout * steps) -
      line.skipped
    const until = (): number => end + line.skipped
    const passTime = (): boolean => line.advance(until())
    const advance =
      priorities === null
        ? passTime
        : () => priorities.step(starves && line.actions.next <= until() ? passTime : null) || passTime()
    while (monitor.violation === null && host.steps.length < last && advance());
  }
  leaveOneDown(line, swarm)
  // A replay does not know the scale of this run.
  host.subject = given
  const told = settle(host, monitor, losesMessages(subject))
  const { violation, overlapped } = monitor
  const sent = host.envelopes.some(({ from, to }) => from !== to)
  const ofClocks = (host.usesWallClock ? READ_WALL_CLOCK : 0) | (host.lastTimestamp === null ? 0 : READ_CLOCK)
  const events =
    monitor.events | (sent ? SENT : 0) | (host.usesDisk ? PERSISTED : 0) | ofClocks | (longPauses?.events ?? 0)
  const { reached } = monitor.conditions
  const { counts: faults, sparedRequests } = swarm
  return {
    host,
    told,
    reached,
    steps: host.steps.length,
    sparedRequests,
    states,
    faults,
    overlapped,
    events,
    violation,
  }
}

/** Gives the host a hostile scheduler. Returns the list that receives the abstract states. */
function installScheduler(
  line: TimedHost,
  swarm: Swarm,
  priorities: Priorities | null,
  longPauses: LongPauses | null,
): number[] {
  const { host, random } = line
  const { members, subject } = host
  const network = new Network(line, swarm)
  const clients = new Clients(line, swarm, network.latency)
  clients.start()
  const processes = host.runtime === undefined ? null : new ProcessFaults(line, swarm)
  const nemesis = new Nemesis(line, swarm, network, clients, processes)
  const races = swarm.aims ? new Races(line, swarm, network, clients, nemesis) : null
  const aim = races && new Aim(line, races.allowed())
  const slowest = swarm.has('slow-disk') ? subject.timeout * random.pick(SLOW_SYNCS) : 0
  const disks = members.map(() => (random.chance(SLOW_DISK_CHANCE) ? slowest : 0))
  for (const mean of disks) if (mean > 0) swarm.count('slow-disk')
  // Timers of the shortest length make members compete, which random time-outs are meant to prevent.
  const hurry = random.pick([0, 0, 0.5, 0.9])
  if (priorities !== null) {
    network.carrier = envelope =>
      priorities.add(line.link(envelope.from, envelope.to), () => line.offer(receiving(envelope)))
  }
  const coverage = new Coverage(host)
  host.scheduler = {
    draw: distribution => line.draw(distribution),
    sent(envelope) {
      network.send(envelope)
      races?.sent(envelope)
      processes?.sent(envelope)
    },
    timerSet(m, timer) {
      if (timer.drawn < 0 && !timer.repeats && random.chance(hurry))
        timer.drawn = quantile(timer.law, random.between(0, 0.05))
      line.setTimer(m, timer)
    },
    persisted(m) {
      if (priorities !== null && subject.faults.has('slow-disk'))
        priorities.add(members.length * members.length + m, line.syncing(m))
      else line.sync(m, disks[m] > 0 ? random.exponential(disks[m]) : line.moment())
      nemesis.react('writes', m)
      if (aim !== null) aim.wrote = true
    },
    observed(observation) {
      clients.observed(observation)
      if (aim !== null && observation.kind === 'replied') aim.replied = true
    },
    stepped(step, before) {
      nemesis.stepped(step, before)
      aim?.stepped(step, before)
      longPauses?.stepped(step)
      coverage.stepped(step, before)
    },
  }
  return coverage.states
}
