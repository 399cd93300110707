import { CHARGE_PHASES, type ChargePhase } from '../../../base/units/index.js'
import type { ServiceResult, StepOwner, StepResult } from '../../index.js'
import { capitalized } from '../document/blocks.js'
import { aside, grid, htmlFigure, named } from '../document/html-elements.js'
import { type Stack, stackedBars } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { phaseWords } from '../format/durations.js'
import { duration, durationValue } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { singlePointText } from '../run/cause-rankings.js'
import type { CauseGroup } from '../run/causes.js'
import { downtimeIn, type ReportPeriod } from '../run/facts.js'
import { lengthsText, loweringText, ownerOfWait, settingText, stepLabels } from '../run/failover-facts.js'
import { providerRemarks, type ServiceCauses } from '../run/provider-remark.js'
import { mainCauses } from '../run/ranking.js'
import { riskTableOf } from '../run/risks.js'
import { type BarCause, causeBar } from './cause-bar.js'
import { scalesOf } from './error-budget.js'
import { riskFigure } from './risks.js'
import { type RunSubjects, serviceLabel, tag, wordsOf } from './run-subjects.js'

/** Causes of the first service, and of each further one. */
export const MOST_CAUSES = { first: 5, further: 3 }
/** Smaller causes share a row. */
const LEAST_SHARE = 0.005
/** A cause has no confidence interval. It is rounded as if it had that of its service, or at least this one. */
const LEAST_UNCERTAINTY = 0.1

/** What outages wait for, and the steps of failovers. Each chart has all services. */
export const phaseFigures = (subjects: RunSubjects): Content => grid(waitChart(subjects), failoverChart(subjects))

/** The table of risks of the first service, if it has partial outages. */
export function riskTable({ charted: [first], result }: RunSubjects): Content {
  const risks = first === undefined ? null : riskTableOf(first.id, first, first.unavailability.value, result)
  return risks !== null && riskFigure(first.id, risks)
}

/** A stacked bar for each service. They have one scale of downtime, so that they compare across services. */
export function causeBars({ period, result }: RunSubjects, services: readonly ServiceResult[], most: number): Content {
  const downtimes = services.map(service => downtimeIn(service, period).value)
  const scales = scalesOf(services, downtimes, result, period)
  return services.map((service, i) => [
    services.length > 1 && html`<h3>${serviceLabel(service)}</h3>`,
    causeBar(causeTitles(service.id, period), causesOf(service, period, most), scales[i]),
    providerNote(service),
  ])
}

export const providerNote = (service: ServiceCauses): Content =>
  providerRemarks(service).map(remark => aside(`${capitalized(remark)}.`))

export const causeTitles = (service: string, { text }: { readonly text: string }): [string, string] => [
  `${service} is down because`,
  `downtime ${text}`,
]

export const causeLabel = ({ words, singlePoint, ids }: CauseGroup): Content => [
  wordsOf(words),
  singlePoint && tag(singlePointText(ids.length > 1)),
]

function causesOf(service: ServiceResult, period: ReportPeriod, most: number): BarCause[] {
  const whole = downtimeIn(service, period)
  const noticeable = mainCauses(service, most).filter(({ downtime }) => downtime >= LEAST_SHARE * service.downtime)
  return mainCauses(service, Math.min(most, noticeable.length)).map(cause => {
    const value = (whole.value * cause.downtime) / service.downtime
    const open = value * Math.max(LEAST_UNCERTAINTY, 1 - whole.low / whole.value)
    const part =
      cause.downtime === service.downtime ? whole : { ...whole, value, low: value - open, high: value + open }
    return { label: causeLabel(cause), value, text: durationValue(part) }
  })
}

const WAITS = {
  detect: 'detection',
  decide: 'a decision',
  restore: 'a start or a takeover',
  repair: 'a repair',
  crew: 'a person',
  spare: 'a spare',
}
/** The colours of phases and of the steps of a failover that belong to them. */
const COLOURS = {
  detect: 1,
  decide: 2,
  agree: 2,
  restore: 3,
  promote: 3,
  attach: 4,
  learn: 5,
  repair: 5,
  crew: 4,
  spare: 6,
}
/** A phase or a service with a smaller share of downtime is not worth a chart. */
const NOTICEABLE = 0.05

/** Left out where all downtime is one phase, or where the chart of failovers has the same parts. */
function waitChart({ charted, period }: RunSubjects): Content {
  const all = CHARGE_PHASES.filter(phase => charted.some(({ phases }) => phase in phases))
  const timeOf = ({ phases }: ServiceResult, phase: ChargePhase): number => phases[phase] ?? 0
  const isMixed = (service: ServiceResult): boolean => {
    const long = all.filter(phase => timeOf(service, phase) > NOTICEABLE * service.downtime)
    if (long.includes('crew') || long.includes('spare')) return true
    return long.length > 1 && (service.failoverSteps === undefined || long.includes('repair'))
  }
  const most = Math.max(...charted.map(({ downtime }) => downtime))
  const first = charted.find(service => service.downtime > NOTICEABLE * most && isMixed(service))
  if (first === undefined) return null
  const stacks = charted.map(
    (service): Stack => ({
      label: serviceLabel(service),
      text: `${durationValue(downtimeIn(service, period))} ${period.text}`,
      parts: all.map(phase => ({
        colour: COLOURS[phase],
        value: timeOf(service, phase) / service.measured,
        label: `${phaseWords(phase)} ${percent(timeOf(service, phase), service.downtime)}`,
      })),
    }),
  )
  const longest = all.reduce((a, b) => (timeOf(first, b) > timeOf(first, a) ? b : a))
  return htmlFigure(
    {
      finding: html`${named(first.id)} waits for ${WAITS[longest]} during ${percent(timeOf(first, longest), first.downtime)} of its downtime`,
      key: 'Each bar divides the downtime by what the service was waiting for.',
      titles: ['service', ...all.map(phaseWords)],
      rows: charted.map(service => [
        named(service.id),
        ...all.map(phase => percent(timeOf(service, phase), service.downtime)),
      ]),
    },
    stackedBars(stacks),
  )
}

/** `ttl 30s (default)` or `ttl 10s (set)`. A result of an earlier version does not say which. */
export const settingOf = (owner: StepOwner): Content => [
  named(owner.setting),
  settingText(owner).slice(owner.setting.length),
  owner.isDefault === false && ' (set)',
]

const stepText = ({ step, lengths, owner }: StepResult): Content =>
  html`${stepLabels[step]} <b>${duration(lengths.mean)}</b>${owner !== null && html` · ${settingOf(owner)}`}`

function failoverChart({ charted }: RunSubjects): Content {
  const all = charted.flatMap(service => (service.failoverSteps ? [{ service, ...service.failoverSteps }] : []))
  if (all.length === 0) return null
  const stacks = all.map(
    ({ service, whole, steps }): Stack => ({
      label: serviceLabel(service),
      text: duration(whole.mean),
      parts: steps.map(one => ({ colour: COLOURS[one.step], value: one.lengths.mean, label: stepText(one) })),
    }),
  )
  const [{ service, whole }] = all
  const found = ownerOfWait(service)
  const owned = found !== null && html`; ${percent(found.share, 1)} of it depends on ${named(found.owner.setting)}`
  return htmlFigure(
    {
      finding: html`A failover of ${named(service.id)} takes ${duration(whole.mean)} on average${owned}`,
      key: 'Each bar has the mean length of each step of a failover, with the setting that matters most for that step.',
      titles: ['service', 'step', 'median', 'setting'],
      rows: all.flatMap(({ service, steps }) =>
        steps.map(({ step, lengths, owner }, i) => [
          i === 0 && all.length > 1 ? named(service.id) : '',
          stepLabels[step],
          lengthsText(lengths),
          owner === null ? '' : [settingOf(owner), loweringText(owner) !== null && `: ${loweringText(owner)}`],
        ]),
      ),
    },
    stackedBars(stacks),
  )
}
