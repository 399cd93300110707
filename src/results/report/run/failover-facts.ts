import type {
  FailoverData,
  Halving,
  Lengths,
  PresetResult,
  RunResult,
  ServiceResult,
  StepOwner,
  StepResult,
} from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, duration, grouped } from '../format/numbers.js'

const labels: Readonly<Record<StepResult['step'], string>> = {
  detect: '· detect',
  agree: '· agree',
  promote: '· promote',
  attach: '· attach',
  learn: '· learn',
}

/** For each service with a preset: the time-out that was set, and how long its failovers took. */
export function waitLines({ services }: RunResult): string[] {
  return services.flatMap(({ id, preset, failoverSteps }) => {
    if (preset === undefined || failoverSteps === undefined) return []
    const owner = failoverSteps.steps.find(({ step }) => step === 'detect')?.owner
    const set = owner ? `you set ${settingText(owner)}; ` : ''
    return [`${services.length > 1 ? `${id}: ` : ''}${set}clients wait ${lengthsText(failoverSteps.whole)}`]
  })
}

/** The steps of a service's failovers, what they did to data, and the preset. */
export function failoverFacts({ preset, failoverSteps, failoverData }: ServiceResult): Fact[] {
  return [
    ...(failoverSteps?.steps.map(stepFact) ?? []),
    ...(failoverData === undefined ? [] : dataFacts(failoverData)),
    ...(preset === undefined ? [] : [{ label: 'preset', value: presetText(preset) }]),
  ]
}

const presetText = ({ name, product, version }: PresetResult): string =>
  `${name}, ${version === null ? 'not recorded' : `recorded with ${product} ${version}`}`

function stepFact({ step, lengths, owner }: StepResult): Fact {
  const value = lengthsText(lengths) + (owner === null ? '' : ` · ${settingText(owner)}`)
  return { label: labels[step], value, ...(owner?.halving && { aside: halvingText(owner.halving) }) }
}

function lengthsText({ p5, p50, p95 }: Lengths): string {
  const [low, median, high] = [p5, p50, p95].map(time => duration(time))
  return low === high ? median : `${median} [${low} … ${high}]`
}

const settingText = ({ setting, value, unit }: StepOwner): string =>
  `${setting} ${unit === 'count' ? grouped(value) : duration(value)}`

function halvingText({ gain, falseFailovers }: Halving): string {
  const saves = `half of it saves about ${duration(gain)}`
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
