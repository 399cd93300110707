import { byText } from '../../base/numerics/index.js'
import type { CheckedProperty, CheckResult } from '../../results/index.js'
import { version } from '../../results/index.js'
import { checksReplication, hasPrimary } from '../../scenario/index.js'
import type { Answer } from './answer.js'
import { CheckError } from './check-error.js'
import { type Case, counterexampleOf } from './counterexample/counterexample.js'
import { replaySchedule } from './counterexample/regression.js'
import { explainDoubt, explainSilence, findDoubts, showsLiveness } from './doubts.js'
import { type ExhaustiveOptions, searchExhaustively } from './exhaustive/exhausted.js'
import { runtimeOf } from './host/runtime.js'
import { knownProperties } from './properties/choice.js'
import { risksOf } from './properties/claims.js'
import { isForeignTo, UNDECIDED, WRITE_UNSHOWN, whyUnexercised } from './properties/exercise.js'
import { searchRandomly } from './sampling.js'
import { notesOnTimestamps } from './search/long-pauses.js'
import type { SearchOptions } from './search/search.js'
import { faultKinds, isOwnCondition, type NamedConditions, type Subject } from './subject.js'
import { untriedFaults } from './untried.js'
import type { Work } from './work.js'

export interface CheckOptions extends Partial<Omit<SearchOptions, 'strategy'>>, ExhaustiveOptions {
  /** The name of the file, for the result. */
  readonly file: string
  readonly strategy?: SearchOptions['strategy'] | 'exhaustive'
  /** Whether a schedule that breaks a property is shortened. */
  readonly shorten?: boolean
}

export const DEFAULT_RUNS = 2000

const TOO_HARD = 'in some runs, too many operations had no answer to judge `linearizable` to the end'

/**
 * Checks the protocol of one service, or plays the schedule of its scenario.
 *
 * @throws CheckError
 */
export function* check(of: Case, options: CheckOptions): Work<CheckResult> {
  const { scenario } = of
  const { schedule } = scenario
  const { strategy = 'guided', seed = scenario.seed, runs = DEFAULT_RUNS, savesTime, depth, file } = options
  const search = { strategy: strategy === 'exhaustive' ? 'guided' : strategy, seed, runs, savesTime, depth } as const
  const answer = yield* schedule !== undefined
    ? replaySchedule(of, schedule, search, options.shorten === true)
    : strategy === 'exhaustive'
      ? searchExhaustively(of, options)
      : searchRandomly(of, search)
  const { subject, explored, finding, isComplete, notes, reproduction } = answer
  const counterexample = finding && counterexampleOf(finding, seed)
  const properties = propertiesOf(answer, [counterexample?.property, ...(counterexample?.story.at(-1)?.broken ?? [])])
  const isStuck = (answer.events & WRITE_UNSHOWN) !== 0
  const gap = finding === null && isComplete && !isStuck ? gapIn(properties, of, answer) : null
  // A bound on the depth cuts a search short, as a limit does.
  if (gap !== null && (explored.scope === undefined || explored.depth! < explored.scope.depth)) throw gap
  const risks = subject.model === null ? [] : risksOf(subject.model)
  const untried = finding === null && answer.hasSelectedFaults ? untriedFaults(answer) : []
  const { reached } = answer
  const sometimes =
    reached === undefined || finding !== null
      ? []
      : subject.sometimes.map(([name]) => ({ name, reached: reached.includes(name) }))
  const doubts = findDoubts(of, answer, { properties, sometimes, risks, untried }, gap)
  return {
    format: 'nines.check/1',
    version,
    file,
    name: scenario.name,
    service: scenario.services[of.service].id,
    protocol: subject.name,
    mutant: of.mutant ?? null,
    members: (subject.model?.config ?? subject).names.length,
    strategy: schedule === undefined ? strategy : 'replay',
    seed,
    verdict: finding !== null ? 'fail' : isComplete && doubts.length === 0 ? 'pass' : 'unknown',
    properties,
    ...(sometimes.length > 0 && { sometimes }),
    ...(risks.length > 0 && { risks }),
    explored,
    ...(untried.length > 0 && { untried }),
    ...(reproduction && { reproduction }),
    counterexample,
    notes:
      finding === null
        ? [
            ...doubts.map(doubt => explainDoubt(doubt, answer)),
            ...(subject.unreached.length > 0 && showsLiveness(subject, properties) ? [explainSilence(subject)] : []),
            ...[...new Set([...(answer.omissions ?? []), ...(subject.protocol.omissions?.() ?? [])])].sort(byText),
            ...notes.filter(note => note !== false),
            ...notesOnTimestamps(subject, answer.events),
            ...((answer.events & UNDECIDED) === 0 ? [] : [TOO_HARD]),
            ...(hasUntriedConditions(subject) ? [UNTRIED_CONDITIONS] : []),
            ...leftOutOf(of),
            ...beyondSearch(subject),
          ]
        : limitsOfFinding(subject, properties),
  }
}

/** Where the model of `replication` is weaker than a product, its counterexample may not happen there. */
function limitsOfFinding({ model }: Subject, properties: readonly CheckedProperty[]): string[] {
  if (model === null || model.traits.hasLeader || model.config.readFrom === 1) return []
  if (!properties.some(({ name, outcome }) => name === 'linearizable' && outcome === 'broken')) return []
  return [
    'a read is answered here before its `repair` arrives. Cassandra waits for the repair by default, so a counterexample that needs a late or lost one does not happen there',
  ]
}

const UNTRIED_CONDITIONS = 'a condition that tests nothing holds too; state in `sometimes` what the runs must reach'

const hasUntriedConditions = ({ module, invariants, eventually, sometimes }: Subject): boolean =>
  module !== null && invariants.length + eventually.length > 0 && sometimes.length === 0

/** The kinds of bug in a Node program that its search cannot have produced. */
function beyondSearch({ protocol, faults }: Subject): string[] {
  const runtime = runtimeOf(protocol)
  if (runtime === undefined) return []
  const unused = faultKinds.filter(kind => !faults.has(kind) && !['membership', 'false-suspicion'].includes(kind))
  const named = faults.size === 0 ? ['any fault'] : unused
  return [`not searched: bugs that need ${[...named, ...runtime.neverSimulated].join(', ')}`]
}

/** What the check of a service with `replication` says nothing about. */
function leftOutOf({ scenario, service: s }: Case): string[] {
  const service = scenario.services[s]
  const { kind } = service.redundancy
  if (service.replication === undefined) return []
  if (kind === 'own') return ['the module was checked, and not `replication`, by which acknowledged writes may be lost']
  const isErased = [...scenario.faults, ...scenario.nodes.flatMap(({ failures }) => failures)].some(
    ({ erases }) => erases,
  )
  return [
    ...(isErased ? ['no disk was erased; `nines run` counts what that loses'] : []),
    ...(checksReplication(service) && hasPrimary(service)
      ? ['a controller stands in for the election; remove `replication` to check the election itself']
      : []),
  ]
}

function propertiesOf(
  { subject, events, explored, finding }: Answer,
  broken: readonly (string | undefined)[],
): CheckedProperty[] {
  const known = knownProperties(subject)
  const listed = [...known.keys()].filter(name => subject.properties.has(name) || subject.skipped.has(name))
  const isProgram = runtimeOf(subject.protocol) !== undefined
  // A module that elects one leader is a consensus protocol, and its author must learn that it applies no commands.
  const mayLackParts =
    isProgram || (subject.module !== null && (!subject.traits.hasLeader || subject.protocol.leaders === 'several'))
  const first = isProgram ? [...subject.properties].filter(name => isOwnCondition(subject, name)) : []
  return [...new Set([...first, ...listed, ...subject.properties, ...subject.skipped.keys()])].map(name => {
    const kind = subject.eventually.some(([own]) => own === name) ? 'an eventual condition' : 'an invariant'
    const text = known.get(name) ?? `${kind} of the ${subject.module === null ? 'preset' : 'module'}`
    if (broken.includes(name)) return { name, outcome: 'broken', text }
    const skipped = {
      name,
      outcome: 'skipped',
      ...(mayLackParts && isForeignTo(subject, name) && { applies: false as const }),
    } as const
    if (!subject.properties.has(name)) return { ...skipped, text: subject.skipped.get(name)! }
    if (finding?.played.violation?.isOfCondition && isOwnCondition(subject, name))
      return { ...skipped, text: 'an error in a condition ended the check' }
    if (name === 'durability' && (events & WRITE_UNSHOWN) !== 0 && finding === null)
      return { ...skipped, text: 'the group got stuck before it showed its last write' }
    const hasNoRun = explored.runs === 0 && explored.scope === undefined
    const why = hasNoRun ? 'no run has ended' : whyUnexercised(name, events, subject)
    return why === null ? { name, outcome: 'holds', text } : { ...skipped, text: why, exercised: false }
  })
}

/** Why runs without a failure do not answer the question that was asked; null if they do. */
function gapIn(properties: readonly CheckedProperty[], of: Case, { subject, explored }: Answer): CheckError | null {
  const { schedule } = of.scenario
  const named = [...(of.properties ?? schedule?.properties ?? []), schedule?.breaks]
  const idle = properties.find(({ name, exercised }) => exercised === false && named.includes(name))
  const more = explored.scope === undefined ? '' : ', or widen --scope'
  const neverExercised = ({ name, text }: CheckedProperty, advice = ''): CheckError =>
    new CheckError(
      `\`${name}\` was never exercised: ${text}`,
      `docs/protocols/properties.md says what each property needs${advice}${more}`,
    )
  if (idle !== undefined) return neverExercised(idle, '; check all properties to find the cause')
  if (explored.scope !== undefined && explored.steps === 0)
    return new CheckError('no step is possible within the scope', 'widen --scope')
  const unexercised = (conditions: NamedConditions): CheckedProperty | undefined =>
    properties.find(({ name, exercised }) => exercised === false && conditions.some(([own]) => own === name))
  // An invariant that never saw its members is a broken set-up, whatever else holds.
  const invariant = unexercised(subject.invariants)
  if (invariant !== undefined) return neverExercised(invariant)
  if (properties.some(({ outcome }) => outcome === 'holds')) return null
  const own = unexercised(subject.eventually)
  if (own !== undefined) return neverExercised(own)
  return new CheckError(`no property of ${subject.name} was exercised`, `export \`invariants\` from its module${more}`)
}
