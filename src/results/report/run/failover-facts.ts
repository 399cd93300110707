import { describeValidation } from '../../../algorithms/protocols/index.js'
import {
  type FailoverData,
  type FailoverSteps,
  failingOverIn,
  type Halving,
  type Lengths,
  type PresetResult,
  type RunResult,
  type ServiceResult,
  type StepOwner,
  type StepResult,
  withFailoversApart,
} from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, duration, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { isReplicated, losesWrites, lossText } from './data-facts.js'
import { lossRisks } from './durability-facts.js'

/** The steps of a failover by the phases of an outage. Three of them are parts of `restore`. */
export const stepLabels: Readonly<Record<StepResult['step'], string>> = {
  detect: 'detect',
  agree: 'decide',
  promote: 'restore: promote',
  attach: 'restore: attach replicas',
  learn: 'restore: redirect clients',
}

/** The longest step of a failover that a setting owns. */
export interface WaitOwner {
  readonly step: StepResult['step']
  readonly owner: StepOwner
  /** Share of the mean failover. */
  readonly share: number
  /** `toleration 5m (default)`. */
  readonly text: string
}

/** A step that takes many times its setting waits for something else, such as the end of a partition. */
const MOST_MULTIPLE = 10
/** A setting with a smaller share does not explain a failover. */
const LEAST_OWNED = 0.1

/** The setting that owns the largest part of a service's failovers; null without failovers, or if none owns a step. */
export function ownerOfWait({ failoverSteps }: ServiceResult): WaitOwner | null {
  if (failoverSteps === undefined) return null
  const [longest] = failoverSteps.steps
    .filter(({ owner }) => owner !== null)
    .sort((a, b) => b.lengths.mean - a.lengths.mean)
  if (!longest?.owner) return null
  const { step, owner, lengths } = longest
  if (owner.unit === 'duration' && lengths.mean > MOST_MULTIPLE * owner.value) return null
  const share = lengths.mean / failoverSteps.whole.mean
  return share < LEAST_OWNED ? null : { step, owner, share, text: settingText(owner) }
}

const LEAST_SHARE = 0.01

/** For each service with a preset: how long its failovers took, and the setting that owns most of that time. */
export function waitLines({ services, expectations }: RunResult): string[] {
  const aimedAt = services.filter(({ id }) => expectations.some(({ subject }) => subject === id))
  const mattersToTargets = (id: string): boolean =>
    aimedAt.length === 0 ||
    aimedAt.some(
      service =>
        service.id === id ||
        withFailoversApart(service).some(
          cause => failingOverIn(cause.id) === id && cause.downtime > LEAST_SHARE * service.downtime,
        ),
    )
  return services.flatMap(service => {
    const { id, preset, failoverSteps } = service
    if (preset === undefined || failoverSteps === undefined) return []
    // Pods fail over in every system on Kubernetes, also where that hardly matters.
    const share = service.kinds === undefined ? 1 : (service.kinds.find(({ kind }) => kind === 'failovers')?.share ?? 0)
    if (preset.name === 'kubernetes' && (share < LEAST_SHARE || !mattersToTargets(id))) return []
    const found = ownerOfWait(service)
    const owned = found === null ? '' : `; ${ownedText(found, failoverSteps)}`
    return [`${services.length > 1 ? `${id}: ` : ''}a failover takes ${lengthsText(failoverSteps.whole)}${owned}`]
  })
}

/** A share is that of the mean, to which a few long failovers may add more than a usual one takes. */
function ownedText({ step, owner, share, text }: WaitOwner, { whole, steps }: FailoverSteps): string {
  const { p50, mean } = steps.find(other => other.step === step)!.lengths
  if (p50 < mean / 2) return `the longest failovers wait for the setting ${text}`
  const isLonger = owner.unit === 'duration' && owner.value > 1.1 * whole.p95
  return isLonger
    ? `that time depends most on the setting ${text}`
    : `${percent(share, 1)} of that time is due to the setting ${text}`
}

/** With `replication`, its exact losses stand in place of the least that stale promotions lose. */
export const failoverDataOf = ({ failoverData, replication }: ServiceResult): FailoverData | undefined =>
  failoverData && replication ? { ...failoverData, stalePromotions: 0, lost: 0 } : failoverData

/** One short sentence each for lost writes, stale writes and split brain, where the trials had any. */
export function dataRisks(service: ServiceResult, result: RunResult): string[] {
  const { failover, dual } = service
  const { stalePromotions = 0, lost = 0, staleWrites = 0 } = failoverDataOf(service) ?? {}
  const risks = isReplicated(service) && losesWrites(service) ? [lossText(service, result)] : []
  if (stalePromotions > 0) {
    // A promotion after a repair is not measured as a failover.
    const failovers = failover?.count ?? 0
    const some =
      failovers < stalePromotions
        ? counted(stalePromotions, 'failover')
        : `${grouped(stalePromotions)} of ${counted(failovers, 'failover')}`
    const average = stalePromotions > 1 ? ' on average' : ''
    risks.push(`${some} lost writes, at least ${duration(lost / stalePromotions)} of them${average}`)
  }
  if (staleWrites > 0)
    risks.push(`${counted(staleWrites, 'stale write')} of a former lock holder got through, summed over all trials`)
  if (dual > 0) risks.push(`split brain: two leaders served at once for ${duration(dual)}, summed over all trials`)
  return [...risks, ...lossRisks(service, result)]
}

/** The steps of a service's failovers, what they did to data, and the preset. */
export function failoverFacts(service: ServiceResult): Fact[] {
  const { preset, failoverSteps } = service
  const failoverData = failoverDataOf(service)
  return [
    ...(failoverSteps?.steps.map(stepFact) ?? []),
    ...(failoverData === undefined ? [] : dataFacts(failoverData)),
    ...(preset === undefined ? [] : [{ label: 'preset', value: presetText(preset) }]),
  ]
}

const presetText = (preset: PresetResult): string => `${preset.name}, ${describeValidation(preset)}`

function stepFact({ step, lengths, owner }: StepResult): Fact {
  const value = lengthsText(lengths) + (owner === null ? '' : ` · ${settingText(owner)}`)
  const aside = owner && loweringText(owner)
  return { label: `· ${stepLabels[step]}`, value, ...(aside && { aside }) }
}

/** `5.27s (p5–p95 5.06s–5.65s)`: the median, and the range of nine in ten. */
export function lengthsText({ p5, p50, p95 }: Lengths): string {
  const [low, median, high] = [p5, p50, p95].map(time => duration(time))
  return low === high ? median : `${median} (p5–p95 ${low}–${high})`
}

/** `ttl 30s (default)`. */
export const settingText = ({ setting, value, unit, isDefault }: StepOwner): string =>
  `${setting} ${unit === 'count' ? grouped(value) : duration(value)}${isDefault === true ? ' (default)' : ''}`

/** What a lower value of a setting would do; null if that is not known. */
export function loweringText({ halving, lowering, isLeast, unit }: StepOwner): string | null {
  if (isLeast === true) return 'the product takes no lower value'
  if (lowering === undefined) return halving && effectText('halving it', halving)
  const others = Object.entries(lowering.along).map(([setting, value]) => `${setting} ${duration(value)}`)
  const value = unit === 'count' ? grouped(lowering.value) : duration(lowering.value)
  return effectText(others.length === 0 ? value : `${value} with ${others.join(' and ')}`, lowering)
}

function effectText(change: string, { gain, falseFailovers }: Halving): string {
  const saves = `${change} saves about ${duration(gain)}`
  if (falseFailovers === undefined) return saves
  const more = falseFailovers.halved - falseFailovers.now
  if (more < 0.01) return `${saves}, and adds no false failovers`
  const rounded = Number(more.toPrecision(2))
  return `${saves}, and adds about ${rounded < 10 ? rounded : grouped(rounded)} false failovers a year`
}

function dataFacts({ staleWrites, fencedWrites, stalePromotions, lost }: FailoverData): Fact[] {
  const facts: Fact[] = []
  if (staleWrites + fencedWrites > 0) {
    const value = `${grouped(staleWrites)} accepted · ${grouped(fencedWrites)} rejected by fencing`
    facts.push({ label: 'stale writes', value })
  }
  if (stalePromotions > 0) {
    const value = `${counted(stalePromotions, 'promotion')} of a stale replica, on average at least ${duration(lost / stalePromotions)} behind`
    facts.push({ label: 'lost writes', value })
  }
  return facts
}
