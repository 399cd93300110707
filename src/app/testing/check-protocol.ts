import { mkdtempSync, readFileSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import {
  adoptProtocol,
  type ClientWorkload,
  type Condition,
  type OwnProtocol,
  type Protocol,
  protocolFor,
  readOwnProtocol,
} from '../../algorithms/protocols/index.js'
import { renderText } from '../../base/diagnostics/index.js'
import {
  type Case,
  CheckError,
  type CheckOptions,
  check,
  counterexampleCommands,
  defaultScenarioOf,
  type FaultKind,
  finish,
  misspeltExport,
} from '../../check/protocols/index.js'
import type { CheckResult } from '../../results/index.js'
import { renderCheckText } from '../../results/report/check/index.js'
import { mostBytes } from '../../scenario/index.js'
import { readWhole, scenarioIn } from '../library/files/index.js'
import { checkOptions, flag, type OptionRule, oneOf, text, wholeFrom } from '../library/options/index.js'
import { mayReplace, replaceFile } from '../library/outputs/index.js'

/** What a module for `--protocol` exports. */
export interface ProtocolModule<C, S, M> {
  readonly protocol: Omit<Protocol<C, S, M>, 'advance' | 'describe'> &
    Partial<Pick<Protocol<C, S, M>, 'advance' | 'describe'>>
  readonly settings?: object
  readonly traits?: object
  readonly invariants?: { readonly [name: string]: Condition<C, S> }
  readonly eventually?: { readonly [name: string]: Condition<C, S> }
  readonly sometimes?: { readonly [name: string]: Condition<C, S> }
  readonly workload?: ClientWorkload
}

export interface CheckProtocolOptions<C, S>
  extends Pick<CheckOptions, 'strategy' | 'seed' | 'depth' | 'scope' | 'symmetry'> {
  /** A scenario file, or the text of one. A schedule in it is played. By default three members with default settings. */
  readonly scenario?: string | URL
  /** By default the first service that runs this protocol. */
  readonly service?: string
  /** By default all within the fault budget of the protocol. */
  readonly faults?: readonly FaultKind[]
  /** Names of built-in properties and invariants; by default all that apply. */
  readonly properties?: readonly string[]
  /** In addition to those of the module. */
  readonly invariants?: ProtocolModule<C, S, unknown>['invariants']
  /** What the runs must reach, in addition to the `sometimes` of the module. */
  readonly sometimes?: ProtocolModule<C, S, unknown>['sometimes']
  /** The number of runs. It is not a time, so a test has the same result on every machine. */
  readonly budget?: { readonly runs: number }
  /** The file for a failing run; by default one in a new temporary folder. */
  readonly story?: string
  /** The file of the module, for the replay command; by default the name of the protocol with `.mjs`. */
  readonly module?: string
}

/** A property broke, or the verdict is `unknown`. The message is the report. */
export class CheckFailure extends Error {
  readonly #result: CheckResult

  constructor(result: CheckResult) {
    super(`\n${renderCheckText(result)}`)
    this.name = 'CheckFailure'
    this.#result = result
  }

  /** A getter, because test runners print all fields of an error. */
  get result(): CheckResult {
    return this.#result
  }
}

/** For a state machine that is within the five seconds which vitest and Jest allow a test. A Node program may take minutes. */
const RUNS = 300

const names: OptionRule = [
  'a list of names',
  list => Array.isArray(list) && list.every(name => typeof name === 'string'),
]
const counts = (least: number, ...keys: string[]): OptionRule => [
  `an object with whole numbers for ${keys.join(', ')}`,
  given =>
    typeof given === 'object' &&
    given !== null &&
    Object.entries(given).every(([key, value]) => keys.includes(key) && wholeFrom(least)[1](value)),
]

const functions: OptionRule = [
  'an object of functions',
  given => typeof given === 'object' && !(given instanceof Map || given instanceof Set),
]

const rules = {
  scenario: [
    'a path, a file URL or the text of a scenario',
    given => typeof given === 'string' || given instanceof URL,
  ],
  service: text,
  faults: names,
  properties: names,
  invariants: functions,
  sometimes: functions,
  budget: counts(1, 'runs'),
  story: text,
  module: text,
  strategy: oneOf('guided', 'random', 'pct', 'exhaustive'),
  seed: text,
  depth: wholeFrom(1),
  scope: counts(0, 'crashes', 'writes', 'reads', 'terms', 'depth', 'states'),
  symmetry: flag,
} satisfies Record<keyof CheckProtocolOptions<never, never>, OptionRule>

/**
 * Does what `nines check` does, on this thread. Returns only if all properties hold.
 *
 * @throws CheckFailure with the counterexample and the command that replays it
 * @throws CheckError for a broken scenario, a schedule that does not fit, or a protocol that cannot be checked
 * @throws TypeError for an unknown option or an invalid value
 */
export function checkProtocol<C, S, M>(
  protocol: ProtocolModule<C, S, M>['protocol'] | ProtocolModule<C, S, M>,
  options: CheckProtocolOptions<C, S> = {},
): CheckResult {
  checkOptions(options, rules)
  const exported =
    'protocol' in Object(protocol) ? (protocol as ProtocolModule<C, S, M>) : { protocol: protocol as Protocol<C, S, M> }
  const source = { file: options.module ?? `${exported.protocol?.name}.mjs`, url: '', digest: '' }
  const invariants = joined(exported.invariants, options.invariants)
  const twice = Object.entries(options.sometimes ?? {}).find(
    ([name, one]) => (exported.sometimes?.[name] ?? one) !== one,
  )
  if (twice !== undefined)
    throw new TypeError(`the module has another condition \`${twice[0]}\` in \`sometimes\`; rename one`)
  const sometimes = joined(exported.sometimes, options.sometimes)
  const own = readOwnProtocol({ ...exported, invariants, sometimes }, source)
  if (typeof own === 'string') throw new TypeError(`the first argument is not a protocol: ${own}`)
  const misspelt = misspeltExport(
    'protocol' in protocol
      ? { ...exported }
      : { ...exported, invariants: options.invariants, sometimes: options.sometimes },
  )
  if (misspelt !== null) throw new TypeError(misspelt)
  if (options.story !== undefined) protectOtherFile(options.story)
  adoptProtocol(own)
  try {
    const [file, of] = caseOf(own, options as CheckProtocolOptions<unknown, unknown>)
    const runs = options.budget?.runs
    const result = finish(check(of, { ...options, file, runs: runs ?? RUNS, savesTime: runs === undefined }))
    if (result.verdict === 'pass') return result
    if (result.counterexample === null) throw new CheckFailure(result)
    const story = options.story ?? join(mkdtempSync(join(tmpdir(), 'nines-')), `${own.name}.story.yaml`)
    replaceFile(story, result.counterexample.scenario)
    throw new CheckFailure({
      ...result,
      ...counterexampleCommands(result, story, { scenario: of.scenario }, [own.file]),
    })
  } catch (error) {
    if (!(error instanceof CheckError)) throw error
    // A test runner prints only the message.
    const { message, help, span } = error
    throw new CheckError(
      `${span === undefined ? '' : `${span.file}:${span.line}:${span.column}: `}${message}\n  = help: ${help}`,
      help,
      span,
    )
  }
}

function caseOf(
  { name, protocol }: OwnProtocol,
  { scenario: given, service: id, faults, properties }: CheckProtocolOptions<unknown, unknown>,
): readonly [file: string, of: Case] {
  const source = given instanceof URL ? fileURLToPath(given) : (given ?? defaultScenarioOf(name))
  const isText = /\n|^\s*\{/.test(source)
  const file = isText ? '<scenario>' : source
  const { scenario, original, problems, sources } = scenarioIn(
    isText ? new TextEncoder().encode(source) : readWhole(file, mostBytes),
    file,
    readWhole,
  )
  if (scenario === null) throw new CheckError(`\n${renderText(problems, { sources })}`, 'correct the scenario')
  const service = scenario.services.findIndex(
    ({ id: other, redundancy }, s) =>
      redundancy.kind === 'own' &&
      protocolFor(redundancy) === protocol &&
      (id ?? other) === other &&
      (scenario.schedule?.service ?? s) === s,
  )
  if (service < 0) {
    throw new CheckError(
      `no service${id === undefined ? '' : ` \`${id}\``} of ${file} runs this protocol`,
      `write \`protocol: { own: { name: ${name} } }\``,
    )
  }
  return [file, { scenario, original: original!, service, faults, properties }]
}

type Conditions<C, S> = NonNullable<CheckProtocolOptions<C, S>['invariants']>

/** The conditions of a module and those of the options. Two of one name must both hold, and each has a memory of its own. */
function joined<C, S>(own: Conditions<C, S> = {}, added: Conditions<C, S> = {}): Conditions<C, S> {
  // `readOwnProtocol` refuses this, but a spread would turn it into no invariants.
  if (typeof own !== 'object') return own
  const all = { ...own, ...added }
  for (const [name, second] of Object.entries(added)) {
    const first = Object.hasOwn(own ?? {}, name) ? own[name] : second
    if (first === second) continue
    all[name] = (members, config, history, memory) => {
      const ask = (condition: Condition<C, S>, part: string): boolean | string => {
        const own = memory[part] ?? {}
        const answer = condition(members, config, history, own)
        // The exhaustive search refuses a memory that is not empty.
        if (Reflect.ownKeys(own).length > 0) memory[part] = own
        return answer
      }
      const answer = ask(first, 'first')
      return answer === true ? ask(second, 'second') : answer
    }
  }
  return all
}

function protectOtherFile(story: string): void {
  if (statSync(story, { throwIfNoEntry: false })?.isFile() && !mayReplace('a counterexample', readFileSync(story)))
    throw new TypeError(`story would replace ${story}, which is not a counterexample`)
}
