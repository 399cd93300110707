import type { ExpectationResult, Note } from '../results/index.js'
import { judge } from '../results/index.js'
import type { Expectation } from '../scenario/index.js'
import { formatDuration } from '../units/index.js'
import { grouped } from './event-limit.js'
import { measured } from './metric-values.js'
import { enoughOutages, type RareKind, rareBehind } from './rare.js'
import type { Study } from './study-trials.js'

/** One line for every promise whose verdict depends on outages that are too rare for the study. */
export function rareNotes(study: Study, judged: readonly ExpectationResult[]): Note[] {
  return study.plan.scenario.expectations.flatMap((expectation, i): Note[] => {
    const [largest] = rareBehind(study, expectation).kinds
    if (largest === undefined) return []
    const result = judged[i]
    if (lengths.has(expectation.metric)) return longerThanPromised(study, expectation, result)
    const seen = judge(expectation, measured({ ...study, seenOnly: true }, expectation), {
      unit: result.unit,
      trials: study.trials.length,
    })
    if (seen.verdict === result.verdict) return []
    const trials =
      result.moreTrials === null ? 'no practical number of trials' : `about ${rough(result.moreTrials)} more trials`
    return [note(`${expectation.text}: undecided because of ${expected(largest)}; ${trials} would decide it`)]
  })
}

/** Metrics that are based only on observed outages. Their intervals do not cover a longer outage that did not occur. */
const lengths: ReadonlySet<string> = new Set(['outage-length', 'longest-outage', 'mean-outage'])

function longerThanPromised(study: Study, expectation: Expectation, { verdict }: ExpectationResult): Note[] {
  if (verdict !== 'pass' || expectation.op.startsWith('>')) return []
  const longer = rareBehind(study, expectation).kinds.find(kind => meanLength(kind) > expectation.threshold)
  if (longer === undefined) return []
  const { horizon } = study.plan.scenario
  const trials = Math.ceil(enoughOutages / (longer.rate * horizon)) - study.trials.length
  const length = formatDuration(Number(meanLength(longer).toPrecision(2)))
  return [
    note(
      `${expectation.text}: judged without ${expected(longer)}; one of them lasts ${length} on average; ${rough(trials)} more trials would show it`,
    ),
  ]
}

const meanLength = ({ unavailability, rate }: RareKind): number => (rate > 0 ? unavailability / rate : 0)

/** `zone a: power (0.8 outages expected in these trials)`. */
function expected({ label, expected: count }: RareKind): string {
  const many = count < 0.01 ? 'fewer than 0.01' : String(Number(count.toPrecision(2)))
  return `${label} (${many} outages expected in these trials)`
}

/** Two digits are enough for such a suggestion. */
const rough = (trials: number): string => grouped(Number(trials.toPrecision(2)))

const note = (message: string): Note => ({ code: 'R413', severity: 'warning', message })
