import type { ServiceSummary, TrialSummary } from '../measures/index.js'
import { type Builder, Packer, type Plain } from './packing.js'

/** Bytes are allocated in pages of this size. */
const PAGE = 1 << 20

/**
 * Number of values that stay unpacked, about 20 megabytes. Merging reads packed values many times, which would take
 * longer than a short study.
 */
const UNPACKED = 1_000_000

/** Size of the offset at which a service begins, in bytes. */
const PLACE = 4

/** Outages, charges, causes and components, of which a trial has many. */
const builders: readonly Builder[] = [
  next => ({ start: next(), length: next(), censored: next(), charges: next() }),
  next => ({ cause: next(), phase: next(), downtime: next() }),
  next => ({ cause: next(), downtime: next(), led: next(), shared: next() }),
  next => ({ measured: next(), downtime: next(), failures: next() }),
]

/**
 * Stores the trials of a study in packed form, and unpacks single fields when they are read. A packed trial takes a few
 * hundred bytes instead of thousands.
 */
export class PackedTrials {
  private readonly packer = new Packer(builders)
  private page = new Uint8Array(0)
  private end = 0
  private unpacked: number

  /** @param unpacked number of values in the first trials that are not packed */
  constructor(unpacked = UNPACKED) {
    this.unpacked = unpacked
  }

  /**
   * Adds a trial and returns it, packed unless there are few so far. Trials with sampled requests are changed later, so
   * they stay unpacked.
   */
  add(summary: TrialSummary): TrialSummary {
    if (summary.exposures !== undefined) return summary
    if (this.unpacked > 0) {
      this.unpacked -= valuesIn(summary)
      return summary
    }
    const { services, trial, ...rest } = summary
    const packer = this.packer
    packer.clear()
    for (const _ of services) packer.reserve(PLACE)
    packer.write(rest as unknown as Plain)
    for (const [s, service] of services.entries()) {
      packer.place(PLACE * s)
      packer.write(service as unknown as Plain)
    }
    const { written } = packer
    if (this.end + written.length > this.page.length) {
      this.page = new Uint8Array(Math.max(PAGE, written.length))
      this.end = 0
    }
    this.page.set(written, this.end)
    this.end += written.length
    return new PackedTrial(packer, this.page, this.end - written.length, trial, services.length)
  }
}

/** Approximate number of values in a trial. An outage has several. */
function valuesIn({ services, nodes, domains }: TrialSummary): number {
  const inServices = services.map(
    ({ windows, records, causes, failovers }) =>
      windows.length + 10 * records.length + 2 * causes.length + 6 * failovers.length,
  )
  return inServices.reduce((sum, values) => sum + values, 50 + 5 * (nodes.length + domains.length))
}

class PackedTrial implements TrialSummary {
  readonly trial: number
  private readonly packer: Packer
  private readonly page: Uint8Array
  private readonly at: number
  private readonly count: number

  constructor(packer: Packer, page: Uint8Array, at: number, trial: number, services: number) {
    this.trial = trial
    this.packer = packer
    this.page = page
    this.at = at
    this.count = services
  }

  get services(): readonly ServiceSummary[] {
    const services = new Array<ServiceSummary>(this.count)
    for (let s = 0; s < services.length; s++) {
      const at = this.at + this.packer.placeAt(this.page, this.at + PLACE * s)
      services[s] = new PackedService(this.packer, this.page, at)
    }
    return services
  }

  private read<K extends Exclude<keyof TrialSummary, 'services' | 'trial'>>(key: K): TrialSummary[K] {
    return this.packer.readPart(this.page, this.at + PLACE * this.count, key) as unknown as TrialSummary[K]
  }

  get format(): TrialSummary['format'] {
    return this.read('format')
  }
  get measured(): TrialSummary['measured'] {
    return this.read('measured')
  }
  get events(): TrialSummary['events'] {
    return this.read('events')
  }
  get fingerprint(): TrialSummary['fingerprint'] {
    return this.read('fingerprint')
  }
  get nodes(): TrialSummary['nodes'] {
    return this.read('nodes')
  }
  get domains(): TrialSummary['domains'] {
    return this.read('domains')
  }
  get detectors(): TrialSummary['detectors'] {
    return this.read('detectors')
  }
  get workloads(): TrialSummary['workloads'] {
    return this.read('workloads')
  }
  get groups(): TrialSummary['groups'] {
    return this.read('groups')
  }
}

class PackedService implements ServiceSummary {
  private readonly packer: Packer
  private readonly page: Uint8Array
  private readonly at: number

  constructor(packer: Packer, page: Uint8Array, at: number) {
    this.packer = packer
    this.page = page
    this.at = at
  }

  private read<K extends keyof ServiceSummary>(key: K): ServiceSummary[K] {
    return this.packer.readPart(this.page, this.at, key) as unknown as ServiceSummary[K]
  }

  get measured(): ServiceSummary['measured'] {
    return this.read('measured')
  }
  get downtime(): ServiceSummary['downtime'] {
    return this.read('downtime')
  }
  get degraded(): ServiceSummary['degraded'] {
    return this.read('degraded')
  }
  get outages(): ServiceSummary['outages'] {
    return this.read('outages')
  }
  get censored(): ServiceSummary['censored'] {
    return this.read('censored')
  }
  get censoredDowntime(): ServiceSummary['censoredDowntime'] {
    return this.read('censoredDowntime')
  }
  get downAtStart(): ServiceSummary['downAtStart'] {
    return this.read('downAtStart')
  }
  get betweenStarts(): ServiceSummary['betweenStarts'] {
    return this.read('betweenStarts')
  }
  get longest(): ServiceSummary['longest'] {
    return this.read('longest')
  }
  get charges(): ServiceSummary['charges'] {
    return this.read('charges')
  }
  get causes(): ServiceSummary['causes'] {
    return this.read('causes')
  }
  get windows(): ServiceSummary['windows'] {
    return this.read('windows')
  }
  get records(): ServiceSummary['records'] {
    return this.read('records')
  }
  get dropped(): ServiceSummary['dropped'] {
    return this.read('dropped')
  }
  get failovers(): ServiceSummary['failovers'] {
    return this.read('failovers')
  }
  get failoverSteps(): ServiceSummary['failoverSteps'] {
    return this.read('failoverSteps')
  }
  get failoverData(): ServiceSummary['failoverData'] {
    return this.read('failoverData')
  }
  get decisions(): ServiceSummary['decisions'] {
    return this.read('decisions')
  }
  get dual(): ServiceSummary['dual'] {
    return this.read('dual')
  }
  get firstDual(): ServiceSummary['firstDual'] {
    return this.read('firstDual')
  }
  get attempts(): ServiceSummary['attempts'] {
    return this.read('attempts')
  }
  get health(): ServiceSummary['health'] {
    return this.read('health')
  }
}
