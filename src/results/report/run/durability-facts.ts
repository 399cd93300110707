/** The durability of a service, for the reports of `run` and `solve`. */
import {
  type Advice,
  type DurabilityResult,
  type ErasureCause,
  type Estimate,
  isAbout,
  type RunResult,
  type SolvedDurability,
  type SolveResult,
} from '../../index.js'
import {
  type Block,
  type ExpectationRow,
  type Fact,
  factsBlock,
  type ReportFormat,
  type Section,
} from '../document/blocks.js'
import { durabilityInterval, durabilityText, lossRule, solvedDurabilityText } from '../format/durability.js'
import { longTime } from '../format/duration-text.js'
import { counted, grouped } from '../format/numbers.js'
import { chanceText } from '../format/percent-text.js'
import { adviceRows, CUT_SHORT, MOST_ROWS } from './advice.js'
import { causeRanking } from './cause-rankings.js'

type Explanation = Required<Pick<ExpectationRow, 'lines' | 'blocks'>>

const MOST_CAUSES = { brief: 3, whole: 10 }

/** Each loss counts for the erasure that completed it. */
function causesBlock(causes: readonly ErasureCause[], isBrief: boolean): Block {
  const { rows, ...ranking } = causeRanking(
    {
      causes: causes.map(({ share }, i) => ({ id: `${i}`, label: '', downtime: share, outages: 0 })),
      equalCauses: causes.map(({ fault }, i) => ({ ids: [`${i}`], singlePoint: false, fault })),
    },
    MOST_CAUSES[isBrief ? 'brief' : 'whole'],
  )
  return { kind: 'ranking', ...ranking, titles: ['caused by', 'share'], rows: rows.map(row => row.slice(0, 2)) }
}

function adviceBlock(advice: Advice | undefined, isBrief: boolean): Block | false {
  if (advice === undefined) return false
  const rows = adviceRows(advice, isBrief ? MOST_ROWS : Infinity)
  if (rows.length === 0) return factsBlock([{ label: 'would help', value: `no advice: ${advice.why}` }])
  const isMet = [...advice.steps, ...advice.alternatives].some(({ meets }) => meets)
  const remarks = ['by formulas', !isMet && 'none of these is sure to reach the target', advice.truncated && CUT_SHORT]
  return factsBlock(
    rows.map(({ text, unavailability: loss, meets, isEstimate }, i) => ({
      label: i === 0 ? 'would help' : '',
      value: `${text}: ${isEstimate ? 'about ' : ''}${ninesText(loss)}${meets ? ' ✓' : ''}`,
      aside: i === rows.length - 1 ? remarks.filter(Boolean).join('; ') : undefined,
    })),
  )
}

const ninesText = (loss: number): string => durabilityText(loss).replace(/.*\((.*)\)/, '$1')

function chanceLine(loss: Pick<Estimate, 'value' | 'low' | 'high'>): string {
  const [low, value, high] = [loss.low, loss.value, loss.high].map(chanceText)
  return `chance of a loss in a year: ${low === high ? value : `${value} (${low} to ${high})`}`
}

function solvedLines({ loss, meanTimeToLoss, shards, shardsLost }: SolvedDurability): string[] {
  if (loss.value === 0) return []
  const [low, high] = [loss.low, loss.high].map(chanceText)
  // With such bounds, the estimate leaves out what may decide.
  if (loss.high > 2 * loss.low) {
    return loss.high === 1 && loss.low === 0
      ? []
      : [`chance of a loss in a year: ${loss.high === 1 ? `at least ${low}` : `${low} to ${high}`}`]
  }
  const about = loss.low === loss.high ? '' : 'about '
  return [
    chanceLine(loss),
    ...(meanTimeToLoss === undefined ? [] : [`mean time to a loss (MTTDL): ${about}${longTime(meanTimeToLoss)}`]),
    ...(shards > 1 ? [`share of the shards lost in a year, on average: ${chanceText(shardsLost)}`] : []),
  ]
}

export function explainSolvedDurability(solved: SolvedDurability, isBrief: boolean): Explanation {
  return {
    lines: [lossRule(solved), ...solvedLines(solved)],
    blocks: [causesBlock(solved.causes, isBrief), adviceBlock(solved.advice, isBrief)],
  }
}

export function explainDurability(result: DurabilityResult, isBrief: boolean): Explanation {
  const { loss, sideRuns, years, yearsWithLoss, losses, shards, shardsPerLoss, causes, solved } = result
  const chance = loss === null || sideRuns === undefined ? [] : [chanceLine(loss)]
  const seen = `${grouped(yearsWithLoss)} of ${counted(years, 'year')} had a loss`
  const size = shards > 1 ? `; a loss takes ${chanceText(shardsPerLoss)} of the shards on average` : ''
  return {
    lines: [lossRule(result), ...chance, ...(losses === 0 || years === 0 ? [] : [seen + size])],
    blocks: [causesBlock(causes, isBrief), adviceBlock(solved?.advice, isBrief)],
  }
}

interface Holder<D> {
  readonly id: string
  readonly durability?: D
}

function sectionOf(id: string, value: string, { lines, blocks }: Explanation, format: ReportFormat): Section {
  const facts = lines.map(line => ({ label: '', value: line }))
  const aside = format === 'text' ? 'durability' : undefined
  return {
    title: 'durability of',
    name: id,
    aside,
    blocks: [factsBlock([{ label: 'durability', value }, ...facts]), ...blocks],
  }
}

export function durabilitySections(services: readonly Holder<DurabilityResult>[], format: ReportFormat): Section[] {
  return services.flatMap(({ id, durability: own }) => {
    if (own === undefined) return []
    const { lines, blocks } = explainDurability(own, false)
    const solved = own.solved === undefined ? [] : [`by formulas: ${solvedDurabilityText(own.solved.loss)}`]
    const value = own.loss === null ? 'no trial starts new' : durabilityInterval(own.loss)
    return sectionOf(id, value, { lines: [...lines, ...solved], blocks }, format)
  })
}

export function solvedDurabilitySections(
  services: readonly Holder<SolvedDurability>[],
  format: ReportFormat,
): Section[] {
  return services.flatMap(({ id, durability: own }) => {
    if (own === undefined) return []
    const { lines, blocks } = explainSolvedDurability(own, false)
    const bounds = own.because === '' ? [] : [`between the bounds: ${own.because}`]
    return sectionOf(id, solvedDurabilityText(own.loss), { lines: [...lines, ...bounds], blocks }, format)
  })
}

/** Losses that no target asks about stand beside the verdict. */
export function lossRisks({ id, durability }: Holder<DurabilityResult>, { expectations }: RunResult): string[] {
  // Restores have a line of their own.
  if (durability?.restores !== undefined) return []
  if (!durability?.losses || expectations.some(one => isAbout(one.metric, 'durability') && one.subject === id))
    return []
  return [
    `erasures destroyed data ${durability.losses === 1 ? 'once' : `${grouped(durability.losses)} times`}, in all trials`,
  ]
}

const MOST_UNTARGETED = 3

/** The least durable of the services whose durability has no target. */
export const untargetedDurability = ({ services, expectations }: SolveResult): Fact[] =>
  services
    .flatMap(({ id, durability }) => (durability?.loss.value ? [{ id, loss: durability.loss }] : []))
    .filter(({ id }) => !expectations.some(one => isAbout(one.metric, 'durability') && one.subject === id))
    .sort((a, b) => b.loss.value - a.loss.value)
    .slice(0, MOST_UNTARGETED)
    .map(({ id, loss }, i) => ({ label: i === 0 ? 'durability' : '', value: `${id} ${solvedDurabilityText(loss)}` }))
