import { bandKey, LoadProfile, type Rates, type StateTiming, timingOf } from '../../cluster/index.js'
import type { Exposure, TrialSummary } from '../../tallies/index.js'
import type { SettledMeasure, SettledTask } from './settled.js'
import type { BaseScenario } from './staged.js'
import { canonicalPath, type MemberSymmetry, symmetryOfMembers } from './symmetry.js'

/** A configuration with less than this share of the time is rare, and an error in its figures counts as little. */
const RARE = 0.01
/** The requests of a rare configuration, if the scenario asks for fewer. */
const FEW_REQUESTS = 25_000

/** A called service and its measurements so far. */
export class ServiceTraffic {
  readonly service: number
  readonly load: LoadProfile
  readonly symmetry: MemberSymmetry
  readonly timing: StateTiming
  readonly measures = new Map<string, SettledMeasure>()
  /** All loads by key. */
  readonly bands = new Map<string, Rates>()
  readonly #canonical = new Map<string, string>()
  readonly #settles = new Map<string, boolean>()
  /** The time in each configuration, over all trials. */
  readonly #times = new Map<string, number>()
  readonly #isByShare: boolean

  constructor({ scenario }: BaseScenario, service: number) {
    this.service = service
    this.#isByShare = scenario.traffic?.byShare === true
    this.load = new LoadProfile(scenario, service)
    this.symmetry = symmetryOfMembers(scenario, service)
    this.timing = timingOf(scenario, service)
    this.load.walk(0, scenario.horizon, rates => this.bands.set(bandKey(rates), rates))
  }

  /** The configuration with interchangeable members in a fixed order. */
  canonical(configuration: string): string {
    let found = this.#canonical.get(configuration)
    if (found === undefined) {
      found = canonicalPath([configuration], this.symmetry)[0]
      this.#canonical.set(configuration, found)
    }
    return found
  }

  measureOf(configuration: string, band: string): SettledMeasure | undefined {
    return this.measures.get(`${this.canonical(configuration)}\n${band}`)
  }

  keep(measure: SettledMeasure): void {
    this.measures.set(`${measure.configuration}\n${bandKey(measure.rates)}`, measure)
    if (measure.unsettled !== '') this.#settles.set(measure.configuration, false)
  }

  /** Marks a configuration as not settled, because the behaviour after a change does not return to the measured one. */
  markUnsettled(configuration: string, band: string): void {
    const measure = this.measureOf(configuration, band)
    if (measure !== undefined) this.keep({ ...measure, unsettled: 'after a change it does not come back to it' })
  }

  /** The number of measurements that count as settled. */
  get trusted(): number {
    return [...this.measures.values()].filter(({ unsettled }) => unsettled === '').length
  }

  settles(configuration: string, band: string): boolean {
    return (this.measureOf(configuration, band)?.unsettled ?? '') === ''
  }

  alwaysSettles(configuration: string): boolean {
    return this.#settles.get(this.canonical(configuration)) ?? true
  }

  /** The missing measurements: every configuration that lasted long enough, under every load that it had. */
  needed(trials: readonly TrialSummary[], horizon: number): SettledTask[] {
    const wanted = new Map<string, Set<string>>()
    for (const { exposures = [] } of trials)
      for (const exposure of exposures) if (exposure.service === this.service) this.#want(exposure, horizon, wanted)
    const tasks = [...wanted].flatMap(([configuration, bands]) =>
      [...bands].map((band): SettledTask => {
        const timeShare = this.#times.get(configuration)! / (horizon * trials.length)
        const isRare = this.#isByShare && timeShare < RARE
        const rates = this.bands.get(band) ?? []
        return {
          kind: 'settled',
          service: this.service,
          configuration,
          rates,
          timeShare,
          ...(isRare && { most: FEW_REQUESTS }),
        }
      }),
    )
    // There are no requests if all rates are zero.
    return tasks.filter(({ rates }) => rates.some(rate => rate > 0)).sort(byName)
  }

  #want({ configurations, times, places }: Exposure, horizon: number, wanted: Map<string, Set<string>>): void {
    for (const [i, at] of times.entries()) {
      const end = i + 1 < times.length ? times[i + 1] : horizon
      if (end - at <= this.timing.quiet) continue
      const configuration = this.canonical(configurations[places[i]])
      const bands = wanted.get(configuration) ?? new Set<string>()
      wanted.set(configuration, bands)
      this.#times.set(configuration, (this.#times.get(configuration) ?? 0) + end - at)
      if (bands.size < this.bands.size) this.load.walk(at, end, rates => bands.add(bandKey(rates)))
    }
  }
}

const nameOf = ({ configuration, rates }: SettledTask): string => `${configuration}\n${bandKey(rates)}`
const byName = (a: SettledTask, b: SettledTask): number => (nameOf(a) < nameOf(b) ? -1 : 1)
