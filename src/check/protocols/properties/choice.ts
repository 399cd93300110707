import { helpOnQuotes } from '../../../base/diagnostics/index.js'
import { CheckError } from '../check-error.js'
import { shown } from '../host/contract.js'
import { CONTRACT, STATE_INVARIANT, UNCAUGHT_EXCEPTION } from '../host/step.js'
import { allowsStaleReads, decidesOnce, type Subject } from '../subject.js'
import { replicationProperties } from './claims.js'

/** The built-in properties, with what each requires. */
const builtInProperties: ReadonlyMap<string, string> = new Map([
  ['one-leader', 'at most one member serves in a term'],
  ['one-at-a-time', 'no member answers alone while another one serves'],
  ['agreement', 'members apply the same commands in the same order'],
  ['validity', 'only requested commands are applied, each once'],
  ['durability', 'no acknowledged write is lost'],
  ['linearizable', 'reads and writes behave as on a single register'],
  ['progress', 'the group works again after the faults end'],
])

/** What a store can promise in place of `linearizable`. Reports name these only where they are of interest. */
const weakProperties: ReadonlyMap<string, string> = new Map([
  ['convergence', 'all members read the same once writes and faults end'],
  ['read-your-writes', 'a client reads its own acknowledged writes'],
  ['monotonic-reads', 'a client never reads something older than before'],
])

export function knownProperties({ model, workload, invariants, eventually }: Subject): ReadonlyMap<string, string> {
  if (model !== null) return replicationProperties
  const known = new Map([...builtInProperties, ...weakProperties])
  for (const [name] of [...invariants, ...eventually]) if (weakProperties.has(name)) known.delete(name)
  if (workload !== null)
    known.set('linearizable', `operations behave as on a single copy of the ${nouns[workload.model] ?? workload.model}`)
  return known
}

const nouns: { readonly [model: string]: string } = {
  'cas-register': 'register',
  'multi-register': 'registers',
  append: 'list',
}

interface Choice extends Pick<Subject, 'properties' | 'invariants' | 'eventually' | 'sometimes' | 'keepsHistory'> {
  readonly skipped: ReadonlyMap<string, string>
}

/** @throws CheckError if the module's `own` properties share a name with others, or if it claims an unknown one */
function checkNames({ traits, sometimes }: Subject, own: readonly string[]): void {
  const taken = own.find(name => builtInProperties.has(name) || [CONTRACT, UNCAUGHT_EXCEPTION, ''].includes(name))
  if (taken !== undefined)
    throw new CheckError(`an invariant cannot be called \`${taken}\``, 'give it a name that no built-in property has')
  const twice = own.find((name, i) => own.indexOf(name) < i)
  if (twice !== undefined)
    throw new CheckError(`\`${twice}\` is in both \`invariants\` and \`eventually\``, 'rename one of them')
  const reused = sometimes.find(([name]) => own.includes(name) || builtInProperties.has(name))
  if (reused !== undefined)
    throw new CheckError(`\`${reused[0]}\` of \`sometimes\` is also the name of a property`, 'rename one of them')
  const { claims = [] } = traits
  if (!Array.isArray(claims) || claims.some(name => !weakProperties.has(name))) {
    throw new CheckError(
      `the trait \`claims\` is ${shown(claims)}`,
      `give a list with some of ${[...weakProperties.keys()].join(', ')}`,
    )
  }
}

/** @throws CheckError if the user or the trait `unclaimed` names a property that is not among `all` */
function checkNamed(subject: Subject, named: readonly string[], all: readonly string[]): void {
  const { sometimes, traits } = subject
  const unknown = named.find(name => !all.includes(name))
  if (sometimes.some(([name]) => name === unknown)) {
    throw new CheckError(
      `\`${unknown}\` is a condition of \`sometimes\`, which is always judged`,
      'leave it out of --properties',
    )
  }
  if (unknown !== undefined) {
    throw new CheckError(
      `there is no property \`${unknown}\``,
      [`use some of ${all.join(', ')}`, ...helpOnQuotes(unknown)].join('; '),
    )
  }
  const stray = Object.entries(traits.unclaimed ?? {}).find(
    ([name, reason]) => !knownProperties(subject).has(name) || typeof reason !== 'string' || reason === '',
  )
  if (stray !== undefined) {
    throw new CheckError(
      `the trait \`unclaimed\` has a wrong entry \`${stray[0]}\``,
      "give built-in properties with reasons, such as { linearizable: 'it has no reads' }",
    )
  }
}

/**
 * The properties that were asked for, or else all that the protocol claims. `exclusive`: the scenario expects that two
 * members never serve at once. What a protocol does in a run has no part in this choice.
 */
export function chooseProperties(
  subject: Subject,
  { properties: asked, also }: { readonly properties?: readonly string[]; readonly also?: string },
  exclusive: boolean,
): Choice {
  const { protocol, traits, budget, invariants, eventually, sometimes, workload } = subject
  const own = [...invariants, ...eventually].map(([name]) => name)
  checkNames(subject, own)
  const { claims = [] } = traits
  const all = [...knownProperties(subject).keys(), ...own]
  const isImplied =
    also === CONTRACT || also === UNCAUGHT_EXCEPTION || (also === STATE_INVARIANT && subject.module === null)
  const named = [...(asked ?? []), ...(also && !isImplied ? [also] : [])]
  checkNamed(subject, named, all)

  const leaderless = (protocol.leaders === 'several' || !traits.hasLeader) && 'the protocol has no single leader'
  const once = decidesOnce(subject) && 'the protocol decides only one value'
  const model = workload?.model
  const sessionless = (model === 'queue' || model === 'lock') && `it is not defined for a ${model}`
  const isWeak = subject.module !== null && allowsStaleReads(subject)
  const impossible = new Map<string, string | false>([
    ['one-leader', leaderless],
    ['one-at-a-time', leaderless],
    ['durability', once],
    ['linearizable', once],
    ['convergence', once || (model === 'queue' && 'a queue has no reads')],
    ['read-your-writes', once || sessionless],
    ['monotonic-reads', once || sessionless],
  ])
  const leases =
    protocol.aloneUntil !== undefined || traits.servesAlone || (subject.module !== null && budget.drift !== null)
  const unclaimed = new Map<string, string | false>([
    ['one-at-a-time', !leases && !exclusive && 'the protocol relies on no clock'],
    ['linearizable', traits.staleReads === true && 'the protocol allows stale reads'],
    ...[...weakProperties.keys()].map(name => {
      const isImplied =
        name === 'convergence' && isWeak && (workload !== null || traits.unclaimed?.['linearizable'] === undefined)
      return [name, !isImplied && !claims.includes(name) && 'it is not in the trait `claims`'] as const
    }),
    ...Object.entries(traits.unclaimed ?? {}).filter(([name]) => !exclusive || name !== 'one-at-a-time'),
  ])
  for (const name of own) for (const reasons of [impossible, unclaimed]) reasons.delete(name)
  const properties = new Set<string>()
  const skipped = new Map<string, string>()
  for (const name of all) {
    const reason =
      impossible.get(name) || (!named.includes(name) && (asked === undefined ? unclaimed.get(name) : 'not selected'))
    if (!reason) {
      properties.add(name)
    } else if (named.includes(name) || (claims.includes(name) && impossible.get(name))) {
      throw new CheckError(
        `\`${name}\` cannot be checked: ${reason}`,
        'docs/protocols/properties.md says what each property needs',
      )
    } else if (isWeak || claims.includes(name) || own.includes(name) || !weakProperties.has(name)) {
      skipped.set(name, reason)
    }
  }
  if (properties.size === 0)
    throw new CheckError(`no property applies to ${protocol.name}`, 'export `invariants` from its module')
  const isChosen = ([name]: readonly [string, unknown]): boolean => properties.has(name)
  const keepsHistory =
    workload !== null ||
    [...weakProperties].some(entry => isChosen(entry) && !own.includes(entry[0])) ||
    eventually.some(isChosen) ||
    // A function with a rest parameter has the length 0.
    [...invariants.filter(isChosen), ...sometimes].some(([, { length }]) => length !== 1 && length !== 2)
  return {
    properties,
    skipped,
    invariants: invariants.filter(isChosen),
    eventually: eventually.filter(isChosen),
    sometimes,
    keepsHistory,
  }
}
