import { type Invariant, invariants } from './breach.js'
import type { Hostility } from './hostilities.js'
import { type Case, reproduction, seedOf } from './suite.js'
import type { Outcome } from './trial.js'

/** Seeds a protocol has to hold on, by kind of hostility; of which a hunt takes a share. */
const seedsOf: Readonly<Record<Hostility, number>> = {
  anything: 2000,
  forgetting: 400,
  staleness: 400,
  changing: 400,
  relapsing: 400,
  duels: 400,
}

/** Seeds after which a mutant that may be missed is given up. */
const MOST_SEEDS = 200

const counted = ['steps', 'messages', 'crashes', 'commits', 'restores', 'writes', 'reads', 'terms'] as const

/** A protocol under one kind of hostility. */
export interface Sweep {
  readonly protocol: string
  readonly hostility: Hostility
  readonly seeds: number
  readonly sums: Readonly<Record<(typeof counted)[number], number>>
  readonly judged: Readonly<Record<Invariant, number>>
  /** Microseconds. */
  readonly slowest: number
  /** A line for each seed that breaks an invariant, by which it is found again. */
  readonly breaches: readonly string[]
}

export function sweep(of: Case, hostility: Hostility, share = 1): Sweep {
  const sums = Object.fromEntries(counted.map(what => [what, 0])) as Record<(typeof counted)[number], number>
  const judged = Object.fromEntries(invariants.map(invariant => [invariant, 0])) as Record<Invariant, number>
  const breaches: string[] = []
  let slowest = 0
  const seeds = Math.ceil(seedsOf[hostility] * share)
  for (let n = 0; n < seeds; n++) {
    const seed = seedOf(hostility, 'hunt', n)
    const outcome = of.run(seed)
    for (const what of counted) sums[what] += outcome[what]
    for (const invariant of invariants) judged[invariant] += outcome.judged[invariant]
    slowest = Math.max(slowest, outcome.healing)
    if (outcome.breach !== null) breaches.push(reproduction(of, seed, outcome))
  }
  return { protocol: of.name, hostility, seeds, sums, judged, slowest, breaches }
}

/** A mutant that was looked for. */
export interface Search {
  readonly protocol: string
  readonly rule: string
  readonly hostility: Hostility
  /** Seeds looked at. */
  readonly seeds: number
  /** The invariant that the last of them breaks; null: none does. */
  readonly invariant: Invariant | null
  /** What the protocol itself breaks on that seed, in that configuration; null: nothing. */
  readonly faithful: Invariant | null
  readonly unsafe: boolean
}

export function search(of: Case, mutant: number): Search {
  const { name, rule, hostility, hunted, unsafe } = of.mutants[mutant]
  let breach: Outcome['breach'] = null
  let n = 0
  const seed = () => seedOf(hostility, 'hunt', n)
  for (; breach === null && n < (hunted || MOST_SEEDS); n++) breach = of.run(seed(), { mutant }).breach
  n -= 1
  const same = breach === null || unsafe ? null : of.run(seed(), { mutant, faithful: true }).breach
  const invariant = breach?.invariant ?? null
  return {
    protocol: of.name,
    rule: `\`${name}\`: ${rule}`,
    hostility,
    seeds: n + 1,
    invariant,
    faithful: same?.invariant ?? null,
    unsafe,
  }
}

/** The page of a hunt that took a share of the seeds, for reports/measured. */
export function pageOf(sweeps: readonly Sweep[], searches: readonly Search[], share: number): string {
  const names = [...new Set(sweeps.map(({ protocol }) => protocol))]
  const of = (name: string) => sweeps.filter(({ protocol }) => protocol === name)
  const sum = (name: string, count: (sweep: Sweep) => number) => of(name).reduce((total, one) => total + count(one), 0)
  const broken = (list: readonly string[], invariant: Invariant) =>
    list.filter(line => line.includes(` breaks ${invariant} at `)).length
  const subjects = names.map(name => {
    const slowest = Math.max(...of(name).map(one => one.slowest))
    const counts = counted.map(what => sum(name, ({ sums }) => sums[what]))
    return row(
      name,
      sum(name, ({ seeds }) => seeds),
      ...counts,
      `${(slowest / 1000).toFixed(0)} ms`,
    )
  })
  const byHostility = sweeps.map(({ protocol, hostility, seeds, breaches }) =>
    row(protocol, hostility, seeds, ...invariants.map(invariant => broken(breaches, invariant))),
  )
  const judged = names.map(name => row(name, ...invariants.map(invariant => sum(name, one => one.judged[invariant]))))
  const mutants = searches.map(({ protocol, rule, hostility, seeds, invariant, faithful, unsafe }) => {
    const kept = unsafe ? 'the configuration is broken' : invariant === null ? '' : (faithful ?? 'holds')
    return row(
      protocol,
      rule,
      hostility,
      invariant === null ? `none of ${seeds}` : seeds,
      invariant ?? 'unnoticed',
      kept,
    )
  })
  return [
    '# Consensus protocols under one set of properties',
    '',
    `Made by \`NINES_FULL_SIZE=1 npm run test:long -- long/consensus-invariants\`, which runs ${100 * share}% of all seeds.

Every seed draws three things:

- a configuration with all its options;
- faults: crashes, pauses, stalled disks, loss, duplicates, late messages, partitions of every kind, drifting clocks
  (\`test/algorithms/protocols/support/consensus/hostilities.ts\` describes the kinds);
- clients with sessions, reads and an operator.

The properties are checked from outside, by the contract alone. \`test/algorithms/protocols/support/consensus/breach.ts\` lists them with their sources. This command prints one
seed in detail: \`SUBJECT='Raft' SEED='hunt/17' npx vitest run test/algorithms/protocols/consensus-invariants.long.test.ts\`. Seeds with all kinds of faults are \`hunt/0\`,
\`hunt/1\` and so on; the others begin with the name of their kind.`,
    '',
    row('protocol', 'seeds', ...counted, 'slowest to heal'),
    rule(counted.length + 3),
    ...subjects,
    '',
    '## Violations',
    '',
    row('protocol', 'faults', 'seeds', ...invariants),
    row('---', '---', ...['seeds', ...invariants].map(() => '---:')),
    ...byHostility,
    '',
    '## Checks of each property',
    '',
    row('protocol', ...invariants),
    rule(invariants.length + 1),
    ...judged,
    '',
    '## Mutants',
    '',
    `Each row is a protocol with one rule broken. It shows how many seeds it took to detect it, the property that was violated, and what the correct protocol
breaks on the same seed and configuration. Some mutants are not detected here, because they need a very rare course of events. Direct tests of the
protocol play that course, with the rule and without it.`,
    '',
    row('protocol', 'broken rule', 'faults', 'seeds until detected', 'property', 'with the rule'),
    row('---', '---', '---', '---:', '---', '---'),
    ...mutants,
    '',
  ].join('\n')
}

function rule(columns: number): string {
  return row('---', ...Array.from({ length: columns - 1 }, () => '---:'))
}

function row(...cells: readonly (string | number)[]): string {
  return `| ${cells.join(' | ')} |`
}
