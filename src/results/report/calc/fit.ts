import { cdf, type Distribution, mean, quantile } from '../../../base/distributions/index.js'
import { type LifeData, unusedNotes } from '../../../base/incidents/index.js'
import { FEWEST_FOR_SHAPE, type FittedDistribution } from '../../../base/statistics/fit/index.js'
import { formatRounded } from '../../../base/units/index.js'
import type { Fact, Table } from '../document/blocks.js'
import type { Glyphs } from '../document/glyphs.js'
import { Page } from '../document/page.js'
import { addPlot } from '../document/text-plot.js'
import { asSetting } from '../format/duration-text.js'
import { counted, grouped, threeDigits } from '../format/numbers.js'
import { percent, roundedShareText } from '../format/percent-text.js'
import { type Answer, type FitChart, withoutFolders } from './answer.js'
import {
  type FittedRecord,
  MOSTLY_ENDED,
  observedMean,
  pastedLines,
  printDistribution,
  type SampleWithKind as Sample,
  TITLES,
} from './fit-lines.js'

export interface FitFacts extends Pick<LifeData, 'uses' | 'unused' | 'notes'> {
  readonly file: string
  readonly samples: readonly Sample[]
  /** Null for a table of times, which has no period. */
  readonly record: FittedRecord | null
}

const PLURALS = { 'up-time': 'up times', 'repair-time': 'repair times', 'between-starts': 'times between starts' }
const NAMES = { exponential: 'exponential', weibull: 'Weibull', lognormal: 'lognormal' }

/** `up times (8 ended, 3 censored, 37y in all)` */
export function fitSummary({ samples }: FitFacts): string {
  const summaryOf = ({ kind, ended, censored, total }: Sample): string =>
    `${PLURALS[kind]} (${ended} ended, ${censored} censored, ${formatRounded(total)} in all)`
  return samples.map(summaryOf).join(', ')
}

export function fitAnswer(facts: FitFacts, glyphs: Glyphs): Answer {
  const { file, uses, unused, samples, record } = facts
  const notes = [...facts.notes, ...unusedNotes(unused)]
  const fitted = samples.filter(({ fits }) => fits.length > 0)
  // `mtbf` runs from the end of a repair, so the time between starts only stands in for it.
  const hasUpTimes = samples.some(({ kind }) => kind === 'up-time')
  const isPasted = ({ kind }: Sample): boolean => kind !== 'between-starts' || !hasUpTimes
  const pasted = fitted.filter(isPasted)
  const yaml = pasted.flatMap(sample => pastedLines(sample, record).lines)
  const cautions = (sample: Sample): string[] => [
    ...cautionsOf(sample),
    ...(pasted.includes(sample) ? pastedLines(sample, record).reasons : []),
  ]
  return {
    facts: [{ label: 'file', value: file }, ...uses.map(useFact)],
    figure: figureOf(pasted, glyphs),
    page: {
      name: `Distributions fitted to ${withoutFolders(file)}`,
      answer: samples
        .filter(isPasted)
        .map(sample => findingOf(sample, record))
        .join(' '),
      isPasteFirst: true,
      chartsTitle: 'The fit beside the data',
      charts: pasted.filter(({ curve }) => curve.length > 1).map(chartOf),
      facts: [],
      tables: [...fitted.map(tableOf), readingTable(uses)],
    },
    tables: fitted.map(tableOf),
    notes: [...samples.filter(isPasted).flatMap(cautions), ...notes],
    yaml,
    document: {
      form: 'fit',
      file,
      columns: uses,
      unused,
      samples: samples.map(sample => ({ ...sample, fits: sample.fits.map(fitFields) })),
      yaml: yaml.join('\n'),
      notes: [...samples.flatMap(cautions), ...notes],
    },
  }
}

function findingOf(sample: Sample, record: FittedRecord | null): string {
  const { kind, fits } = sample
  if (fits.length === 0) return `No ${TITLES[kind]} above zero has ended, so there is no fit.`
  const [{ law: distribution }] = fits
  // The sentence has the same mean as the line to paste.
  const average = asSetting(pastedLines(sample, record).mean)
  if (fits.length === 1) return `The mean ${TITLES[kind]} is ${average}, if it is exponential.`
  const doubt = fitsPoorly(sample) ? ', but not well' : ''
  return `The mean ${TITLES[kind]} is ${average}, and the ${NAMES[distribution.kind]} distribution fits best${doubt}.`
}

/** By the 5% point of the Kolmogorov statistic. It is lenient, because the parameters come from the same data. */
const fitsPoorly = ({ fits, ended }: Sample): boolean => fits[0].distance > Math.max(0.05, 1.36 / Math.sqrt(ended))

const readingTable = (uses: FitFacts['uses']): Table => ({
  title: 'How the file was read',
  titles: ['column', 'read as', 'unit or format'],
  rows: uses.map(({ role, columns, as }) => [columns.join(' + '), role, as]),
})

const useFact = ({ role, columns, as }: FitFacts['uses'][number]): Fact => ({
  label: role,
  value: [columns.join(' + '), as].filter(text => text !== '').join(', '),
})

function fitFields({ law: distribution, ...rest }: FittedDistribution): Record<string, unknown> {
  const { kind, ...parameters } = distribution
  const [median, p99] = [0.5, 0.99].map(p => quantile(distribution, p))
  return {
    distribution: kind,
    ...parameters,
    mean: mean(distribution),
    median,
    p99,
    ...rest,
    yaml: printDistribution(distribution),
  }
}

function parametersOf({ law: distribution, interval }: FittedDistribution): string {
  if (distribution.kind === 'exponential') return `mean ${interval.map(time => asSetting(time)).join(' to ')}`
  const [name, value] = distribution.kind === 'weibull' ? ['shape', distribution.shape] : ['sigma', distribution.sigma]
  return `${name} ${threeDigits(value)} (${interval.map(end => threeDigits(end)).join(' to ')})`
}

function tableOf(sample: Sample): Table {
  const { kind, ended, censored, zeros, median, p99, fits } = sample
  const counts = [
    counted(ended, 'time'),
    ...(censored > 0 ? [`${grouped(censored)} censored`] : []),
    ...(zeros > 0 ? [`${grouped(zeros)} of zero left out`] : []),
  ]
  const times = (distribution: Distribution): string[] =>
    [mean(distribution), quantile(distribution, 0.5), quantile(distribution, 0.99)].map(time => asSetting(time))
  const observed = [censored === 0 ? observedMean(sample) : null, median, p99].map(time =>
    time === null ? '' : asSetting(time),
  )
  return {
    title: `${TITLES[kind]}: ${counts.join(', ')}`,
    titles: ['distribution', 'AIC', 'mean', 'median', 'p99', '95% CI'],
    rows: [
      ...fits.map((fit, i) => [
        NAMES[fit.law.kind],
        i === 0 ? 'best' : `+${(fit.aic - fits[0].aic).toFixed(fit.aic - fits[0].aic < 100 ? 1 : 0)}`,
        ...times(fit.law),
        parametersOf(fit),
      ]),
      ...(observed.some(text => text !== '') ? [['the data', '', ...observed, '']] : []),
    ],
  }
}

const chartOf = ({ kind, curve, fits: [{ law: distribution, distance }] }: Sample): FitChart => ({
  kind: 'fit',
  finding: `The fit of the ${TITLES[kind]} is up to ${Math.round(100 * distance)} percentage points from the data`,
  fitted: NAMES[distribution.kind],
  shares: curve.map(({ time, share }) => ({ label: asSetting(time, 2), seen: share, fit: cdf(distribution, time) })),
})

function figureOf(samples: readonly Sample[], glyphs: Glyphs): string[] {
  const page = new Page({ glyphs })
  for (const { kind, curve, fits } of samples.filter(sample => sample.fits.length > 1)) {
    page.addGap()
    page.addLine(`${TITLES[kind]}: share that has ended, * in the data, ${glyphs.dot} by ${NAMES[fits[0].law.kind]}`)
    addPlot(page, {
      points: curve.map(({ share }, at) => ({ value: share, low: share, high: share, at })),
      curve: curve.map(({ time }) => cdf(fits[0].law, time)),
      axis: { name: 'logarithmic scale', labels: curve.map(({ time }) => asSetting(time, 2)) },
      covers: [0, curve[curve.length - 1].share < MOSTLY_ENDED ? 0 : 1],
      height: 9,
      lowestOnTop: false,
      label: (share, digits) => roundedShareText(share, digits - 1),
    })
  }
  const lines = page.toString().trimEnd()
  return lines === '' ? [] : lines.split('\n')
}

/** AIC only ranks. These say when the best of three is not good, or not certain. */
function cautionsOf(sample: Sample): string[] {
  const { kind, ended, censored, total, curve, fits } = sample
  const subject = `the ${TITLES[kind]}`
  const [best, second] = fits
  if (best === undefined) {
    // One-sided bound of a Poisson count of zero: ln 20 = 3.0.
    const bound = total > 0 ? ` With a constant rate its mean is above ${asSetting(total / 3)} (95%).` : ''
    return [`No ${TITLES[kind]} above zero has ended, so there is no fit.${bound}`]
  }
  if (second === undefined) {
    return [
      ended < FEWEST_FOR_SHAPE
        ? `The shape of ${subject} needs at least ${FEWEST_FOR_SHAPE} times that have ended, so only the exponential is fitted.`
        : `Every ${TITLES[kind]} that ended is equally long, so the exponential fits badly. Write \`{ constant: … }\`.`,
    ]
  }
  const name = NAMES[best.law.kind]
  const seen = curve[curve.length - 1]
  const remedy = censored === 0 ? ' `empirical` in a scenario draws from the data itself.' : ''
  const cautions = [
    second.aic - best.aic < 2 && `For ${subject}, ${NAMES[second.law.kind]} fits about as well as ${name}.`,
    fitsPoorly(sample) &&
      `None fits ${subject} well: ${name} is up to ${Math.round(100 * best.distance)} percentage points from the data.${remedy}`,
    seen.share < MOSTLY_ENDED &&
      `The data on ${subject} ends at ${asSetting(seen.time)}, when ${percent(seen.share, 1)} have ended. Means and later quantiles are extrapolated.`,
  ]
  return cautions.filter(caution => caution !== false)
}
