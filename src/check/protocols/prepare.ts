import { detectorFor } from '../../algorithms/detectors/index.js'
import {
  ownProtocol,
  protocolFor,
  stateInvariantsFor,
  traitsFor,
  wrongForChecking,
} from '../../algorithms/protocols/index.js'
import { quantile } from '../../base/distributions/index.js'
import { SECOND } from '../../base/units/index.js'
import { withMetric } from '../../results/index.js'
import type { Scenario, Service } from '../../scenario/index.js'
import { CheckError } from './check-error.js'
import { forbidsCrashes, mayCrash, requireBudget, requireKnownRoles } from './host/budget.js'
import { guarded, watchThisThread } from './host/guard.js'
import { runtimeOf } from './host/runtime.js'
import { statedWorkloadOf } from './host/workload.js'
import { mutantNamed } from './mutants.js'
import { chooseProperties } from './properties/choice.js'
import { unclaimedBy } from './properties/claims.js'
import { demandedOf, membersOfCheck, modelOf } from './replicated.js'
import { type FaultKind, faultKinds, plainSubject, type Subject } from './subject.js'
import { auditedSurvey, behaviourOf, type Survey } from './survey.js'
import type { TimerCensus } from './timer-census.js'

/** What to check, as plain data that worker threads receive. */
export interface Target {
  readonly scenario: Scenario
  readonly service: number
  /** By default all within the protocol's budget, and all that apply to it. */
  readonly faults?: readonly string[]
  readonly properties?: readonly string[]
  /** A property that is checked in addition. */
  readonly also?: string
  readonly mutant?: string
}

export interface Prepared extends Subject {
  /** Of the protocol, also if a mutant replaces it. */
  readonly name: string
  /** Properties and faults that are left out, with the reason. */
  readonly skipped: ReadonlyMap<string, string>
  readonly spared: ReadonlyMap<FaultKind, string>
  /** The selected faults among them that could act on the protocol, so that its check is incomplete. */
  readonly withheld: readonly FaultKind[]
  /** False if the budget lets no member crash in the role that it has without faults. */
  readonly isCrashable: boolean
  /** A run without faults in which the program throws; null if there is none. */
  readonly throwing: Survey | null
  /** The addresses that never answered in a run without faults. */
  readonly unreached: readonly string[]
}

/** @throws CheckError for unknown names, and for a protocol that breaks the contract without any fault */
export function prepare(target: Target, census?: TimerCensus): Prepared {
  const service = target.scenario.services[target.service]
  if (service.redundancy.kind === 'own') watchThisThread()
  return guarded(() => {
    let subject = subjectOfModel(target) ?? subjectOf(target.scenario, service)
    const seen = [...auditedSurvey(subject, true, census).waits]
    subject = withTimeScales(subject, seen)
    const { redundancy } = service
    const own = redundancy.kind === 'own' ? ownProtocol(redundancy.name) : undefined
    let unreached: string[] = []
    let last: Survey | undefined
    // A timer that is set later can be so short that messages were too slow for it, or so long that the run ended first.
    for (let round = 1, isLast = false; !isLast; round++) {
      const before = subject
      const found = auditedSurvey(before, false, census)
      last = found
      requireKnownRoles(subject.budget, found.host.members)
      unreached = found.host.members
        .filter(({ state }) => state !== null)
        .flatMap(({ state }) => before.protocol.unreached?.(state) ?? [])
      seen.push(...found.waits)
      subject = withTimeScales(before, seen)
      isLast =
        round === 3 || found.violation !== null || (subject.tick === before.tick && subject.timeout === before.timeout)
      const behaviour = isLast
        ? behaviourOf(before, found, own?.traits?.keepsLog)
        : { ...before.behaviour, pace: found.pace }
      subject = { ...subject, behaviour }
    }
    const invariants = subject.traits.invariants?.(subject.config) ?? Object.entries(own?.invariants ?? {})
    const exclusive = withMetric(target.scenario.expectations, 'two-at-once', service.id).length > 0
    const protocol = target.mutant === undefined ? subject.protocol : mutantNamed(target, target.mutant).protocol
    const { members } = last!.host
    const stateInvariants = subject.model === null ? stateInvariantsFor(redundancy) : null
    const isBuiltInMutant = target.mutant !== undefined && subject.module === null
    return {
      ...subject,
      name: subject.protocol.name,
      protocol,
      unreached: [...new Set(unreached)],
      throwing: last!.violation === null ? null : last!,
      // A mutant must run on until it harms clients, because that harm is what is scored and priced.
      brokenInvariant: target.mutant === undefined ? stateInvariants : null,
      mutatedInvariant: isBuiltInMutant ? (stateInvariants ?? (() => null)) : null,
      ...chooseProperties(
        {
          ...subject,
          invariants,
          eventually: Object.entries(own?.eventually ?? {}),
          sometimes: Object.entries(own?.sometimes ?? {}),
        },
        target,
        exclusive,
      ),
      ...chooseFaults(subject, target.faults),
      isCrashable: members.some((_, m) => mayCrash(subject, members, m)),
    }
  })
}

/** What is known of a user's module before any run. It serves for the report of a check that ended so early. */
export function unsurveyed(target: Target): Prepared {
  const subject = subjectOf(target.scenario, target.scenario.services[target.service])
  const own = ownProtocol(subject.protocol.name)
  const conditions = {
    invariants: Object.entries(own?.invariants ?? {}),
    eventually: Object.entries(own?.eventually ?? {}),
    sometimes: Object.entries(own?.sometimes ?? {}),
  }
  return {
    ...subject,
    name: subject.protocol.name,
    unreached: [],
    throwing: null,
    isCrashable: true,
    ...chooseProperties({ ...subject, ...conditions }, target, false),
    ...chooseFaults(subject, target.faults),
  }
}

/** With more copies, a search takes long and seldom cuts off the right ones. */
const MOST_COPIES = 9

function subjectOfModel({ scenario, service }: Target): Subject | null {
  const model = modelOf(scenario, service)
  if (model === null) return null
  if (model.config.names.length > MOST_COPIES) {
    throw new CheckError(
      `\`${scenario.services[service].id}\` has ${model.config.names.length} copies of its data, and at most ${MOST_COPIES} can be checked`,
      'check the same settings with fewer members',
    )
  }
  const traits = { ...model.traits, unclaimed: unclaimedBy(model, demandedOf(scenario, service)) }
  const subject = plainSubject(model.protocol, model.config, traits, membersOfCheck(scenario, service))
  // Timestamps would differ by a drift. Steps of the wall clock stand for all skew.
  return { ...subject, model, budget: { ...subject.budget, drift: traits.hasLeader ? null : 0 } }
}

function subjectOf(scenario: Scenario, { id, redundancy, members }: Service): Subject {
  const protocol = protocolFor(redundancy)
  if (protocol === null || !('config' in redundancy)) {
    throw new CheckError(`service \`${id}\` has no protocol to check`, 'give it a `protocol`, such as `protocol: raft`')
  }
  const { config } = redundancy
  const own = redundancy.kind === 'own' ? ownProtocol(redundancy.name)! : null
  const wrong = own && wrongForChecking(own)
  if (wrong) throw new CheckError(`${own.file}: ${wrong}`, 'docs/protocols/properties.md describes these exports')
  const traits = traitsFor(redundancy)!
  // A user's protocol gets only the orders that it declares. A group with witnesses cannot change its members.
  const orders =
    own !== null
      ? (own.traits?.orders ?? {})
      : 'witnesses' in config
        ? { ...traits.orders, change: undefined }
        : traits.orders
  const drift = Math.max(...members.map(node => scenario.nodes[node].clock.drift))
  const monitor = 'monitor' in redundancy ? redundancy.monitor : null
  return {
    ...plainSubject(
      protocol,
      config,
      { ...traits, orders },
      members.map(node => scenario.nodes[node].id),
    ),
    budget: protocol.budget === undefined ? { down: 0, keeps: 'disk', drift } : requireBudget(protocol.budget(config)),
    silence: monitor === null ? 0 : detectorFor(monitor.detector).silence(monitor.detector, monitor.heartbeat),
    module: own,
    ...(own?.workload && { workload: statedWorkloadOf(own.workload), keepsHistory: true }),
  }
}

/** Takes the scales of time from what the protocol declares, and from the timers that it was seen to set. */
function withTimeScales(subject: Subject, seen: readonly number[]): Subject {
  const { protocol, traits, config, silence } = subject
  const listens = protocol.listening?.(config)?.least ?? 0
  const declared = traits.waits(config).map(wait => (typeof wait === 'number' ? wait : quantile(wait, 0.5)))
  const found = [listens, silence, ...declared, ...seen].filter(wait => wait >= 1 && wait < Infinity)
  const waits = found.length > 0 ? found : [SECOND]
  const timeout = Math.ceil([listens, silence].find(wait => waits.includes(wait)) ?? Math.max(...waits))
  let tick = 1
  while (10 * tick <= Math.min(timeout / 100, Math.max(timeout / 10_000, Math.min(...waits) / 10))) tick *= 10
  return { ...subject, timeout, tick, waits: [...new Set(waits)], longestWait: Math.ceil(Math.max(...waits)) }
}

function chooseFaults(
  { protocol, budget, traits, silence, module, model }: Subject,
  asked?: readonly string[],
): Pick<Prepared, 'faults' | 'spared' | 'withheld'> {
  const unknown = asked?.find(name => name !== 'none' && !faultKinds.includes(name as FaultKind))
  if (unknown !== undefined)
    throw new CheckError(`there is no fault \`${unknown}\``, `use none, or some of ${faultKinds.join(', ')}`)
  const beyond = 'beyond the budget of the protocol'
  // Null unless timestamps decide which write wins.
  const skew = model !== null && 'isSkewed' in model.config ? model.config.isSkewed : null
  const slow = budget.pauses === false && beyond
  const reasons: { readonly [kind in FaultKind]?: string | false } = {
    crash: forbidsCrashes(budget) && beyond,
    pause: slow,
    'slow-disk': slow,
    'disk-stall': slow,
    'clock-drift':
      budget.drift === 0 &&
      skew === null &&
      (protocol.budget === undefined ? 'neither a budget nor the nodes state a drift' : beyond),
    'clock-step':
      skew === false && asked === undefined && "the scenario's clocks agree; with skew, an earlier write can win",
  }
  const useless: typeof reasons = {
    'clock-drift': skew !== null && 'clock-step stands for all differences between clocks',
    'clock-step': module === null && skew === null && 'the protocol reads no wall clock',
    membership: (traits.orders.change ?? traits.orders.transfer) === undefined && 'the protocol has no such orders',
    'false-suspicion': silence === 0 && 'the protocol has no failure detector',
    reset: runtimeOf(protocol) === undefined && 'only Node programs have connections',
  }
  const faults = new Set<FaultKind>()
  const spared = new Map<FaultKind, string>()
  for (const kind of faultKinds.filter(kind => asked?.includes(kind) ?? true)) {
    const reason = reasons[kind] || useless[kind]
    if (!reason) faults.add(kind)
    else if (reasons[kind] || asked !== undefined) spared.set(kind, reason)
  }
  if (faults.size === 0 && spared.size > 0 && asked !== undefined) {
    const [[kind, reason]] = spared
    throw new CheckError(`\`${kind}\` cannot be injected: ${reason}`, 'select other faults, or none')
  }
  const withheld = asked === undefined ? [] : [...spared.keys()].filter(kind => !useless[kind])
  return { faults, spared, withheld }
}
