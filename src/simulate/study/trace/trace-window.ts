import { printDuration } from '../../../base/units/index.js'
import { type Lane, operand, type SpaceTime, shellCommand, version } from '../../../results/index.js'
import { describeService, roundOf, type Scenario } from '../../../scenario/index.js'
import {
  compileWithMessages,
  hasFault,
  isKind,
  isMessage,
  type LeapWatcher,
  type Plan,
  peerOf,
  serviceOfRecord,
  startWorld,
  type World,
} from '../../cluster/index.js'
import { NO_TRACE, Trace, type TraceRecord } from '../../kernel/index.js'
import { summaryOf } from '../result/scenario-summary.js'
import { vary } from '../run/variation.js'
import { worldOfLeap } from './leapt-records.js'
import { MomentReader } from './sequence-events.js'
import { concerning, involvedIn, serviceIn } from './trace-outage.js'
import type { TrialOptions } from './trace-trial.js'

export interface WindowOptions extends TrialOptions {
  /** Microseconds from the start of measuring; negative in the warm-up. */
  readonly from: number
  readonly to: number
  /** The service to trace; by default the main service. */
  readonly service?: string
  /** The file as given on the command line. */
  readonly file: string
}

/** Maximum number of moments. The result contains the time that they reach. */
const mostMoments = 10_000
/** Number of events between two checks of that limit. */
const stride = 1_000
const leastLead = 1_000_000

/**
 * Traces the members of a service between two times of a trial. The trial runs exactly as in a study. The parts that it
 * leaps over are simulated message by message in a second world.
 *
 * @throws Error if the scenario has no such service, or RangeError if the times are outside the trial
 */
export function traceWindow(written: Scenario, options: WindowOptions): SpaceTime {
  const { scenario, options: words } = vary(written, options)
  const plan = compileWithMessages(scenario)
  const seed = options.seed ?? scenario.seed
  const { services } = scenario
  const s = serviceIn(scenario, options.service)
  if (!(options.from >= -plan.from && options.from <= options.to && options.to <= scenario.horizon)) {
    throw new RangeError('the interval must be within the trial')
  }
  const window = new Window(plan, seed, options.trial, s, plan.from + options.from, plan.from + options.to)
  const seen = window.watch()
  return {
    format: 'nines.space-time/1',
    version,
    scenario: summaryOf(scenario, { seed, file: options.file, options: words }),
    trial: options.trial,
    service: services[s].id,
    ...describeService(services[s]),
    round: roundOf(services[s]),
    from: options.from,
    to: options.to,
    ...seen,
    reproduce: shellCommand([...command(options, seed, services[s].id), ...words]),
  }
}

function command({ file, trial, from, to }: WindowOptions, seed: string, service: string): string[] {
  const words = ['nines', 'trace', operand(file), '--trial', String(trial), '--service', service, '--seed', seed]
  return [...words, '--from', printDuration(from), '--to', printDuration(to)]
}

const clients: Lane = { id: 'clients', kind: 'clients', first: null }

const isOfClients = (record: TraceRecord, members: readonly Lane[]): boolean =>
  record.source === '' ||
  (isMessage(record) && [record.source, peerOf(record)].some(name => members.every(({ id }) => id !== name)))

/** An interval of a trial, with times as in the simulation. */
class Window implements LeapWatcher {
  readonly #plan: Plan
  readonly #seed: string
  readonly #service: number
  readonly #from: number
  readonly #to: number
  /** Messages are recorded from here on, so that their arrivals can be matched. */
  readonly #lead: number
  readonly #world: World
  readonly #matters: (record: TraceRecord) => boolean
  readonly #records: TraceRecord[] = []
  #counted = 0
  #shownUntil: number

  constructor(plan: Plan, seed: string, trial: number, service: number, from: number, to: number) {
    this.#plan = plan
    this.#seed = seed
    this.#service = service
    this.#matters = concerning(plan, service)
    this.#from = from
    this.#to = to
    this.#shownUntil = to
    this.#lead = Math.max(0, from - Math.max(leastLead, plan.settle[service]))
    const trace = new Trace('detail', record => this.#collect(record))
    this.#world = startWorld(plan, seed, trial, this.#lead > 0 ? NO_TRACE : trace)
    this.#world.tools.leapWatcher = this
    if (this.#lead > 0) this.#world.run(this.#lead - 1)
    this.#world.trace = trace
  }

  watch(): Pick<SpaceTime, 'lanes' | 'up' | 'faults' | 'moments' | 'told'> {
    const { from } = this.#plan
    if (this.#from > 0) this.#world.run(this.#from - 1)
    const { lanes: members, up, faults } = this.#first()
    this.#run(this.#world)
    const records = this.#records.sort((a, b) => a.time - b.time)
    const lanes = records.some(record => isOfClients(record, members)) ? [...members, clients] : members
    const { id } = this.#plan.scenario.services[this.#service]
    const moments = new MomentReader(lanes, this.#round(), this.#from).of(records, id)
    if (moments.length > mostMoments) this.#shownUntil = Math.min(this.#shownUntil, moments[mostMoments].at - 1)
    const shown = moments.filter(({ at }) => at <= this.#shownUntil)
    const shifted = shown.map(moment =>
      moment.kind === 'send' && moment.arrives !== null
        ? { ...moment, at: moment.at - from, arrives: moment.arrives - from }
        : { ...moment, at: moment.at - from },
    )
    return { lanes, up, faults, moments: shifted, told: this.#shownUntil - from }
  }

  wants(g: number, until: number): boolean {
    return g === this.#plan.groupOfService[this.#service] && this.#world.now <= this.#to && until >= this.#lead
  }

  see(_: number, before: ReturnType<World['snapshot']>, by: readonly number[]): void {
    const began = this.#world.now
    const lead = Math.max(began, this.#lead)
    const end = began + Math.max(...by)
    if (end <= lead) return
    const leap = { service: this.#service, began, before, by }
    const beside = worldOfLeap(this.#plan, this.#seed, leap, { lead, from: this.#from }, record =>
      this.#collect(record),
    )
    this.#run(beside, end)
  }

  /** Runs until the end of the interval, or until there are too many moments. */
  #run(world: World, to: number = this.#to): void {
    const end = Math.min(to, this.#to)
    while (world.run(end, stride) === 'events') {
      if (this.#counted <= mostMoments) continue
      this.#shownUntil = Math.min(this.#shownUntil, world.now - 1)
      return
    }
  }

  #collect(record: TraceRecord): void {
    if (!this.#concerns(record)) return
    this.#records.push(record)
    if (record.time >= this.#from) this.#counted++
  }

  #concerns(record: TraceRecord): boolean {
    const service = serviceOfRecord(record)
    if (service !== undefined) return service === this.#plan.scenario.services[this.#service].id
    const kinds = [
      'up',
      'down',
      'partial',
      'stopped',
      'started',
      'managed',
      'fault',
      'repair-step',
      'waits',
      'repaired',
    ] as const
    return isKind(record, ...kinds) && this.#matters(record)
  }

  /** The state at the beginning of the interval. */
  #first(): Pick<SpaceTime, 'up' | 'faults'> & { readonly lanes: Lane[] } {
    const { state } = this.#world
    const { members } = this.#plan.scenario.services[this.#service]
    const firstProcess = this.#plan.firstProcess[this.#service]
    const lanes = members.map((n, m): Lane => {
      const status = firstProcess < 0 || this.#from === 0 ? null : state.processes[firstProcess + m].status
      const first = status === null ? null : { role: status.role, round: status.term, serving: status.serving }
      return { id: this.#plan.scenario.nodes[n].id, kind: 'member', first }
    })
    const involved = involvedIn(this.#plan.scenario, this.#service)
    const faults = this.#plan.sources.flatMap(({ label, services }, source) => {
      const one = state.sources[source]
      return hasFault(one) && services.some(s => involved.has(s)) ? [{ label, since: one.since - this.#plan.from }] : []
    })
    return { lanes, up: this.#from > 0 && state.services[this.#service].up, faults }
  }

  #round(): string {
    return roundOf(this.#plan.scenario.services[this.#service])
  }
}
