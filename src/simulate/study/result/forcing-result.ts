import { sum } from '../../../base/numerics/index.js'
import { grouped } from '../../../base/units/index.js'
import type { Note, ServiceResult } from '../../../results/index.js'
import { chargeOfKey } from '../../tallies/index.js'
import { type ForcedTrials, firstKeyOf, forcedOf, forcedRate, totalOf, valuesOf } from '../forced/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { outagesSeen } from '../verdicts/needs-forcing.js'
import { equalCausesOfSamples } from './equal-causes.js'
import { phasesOf } from './outage.js'

const chargesOf = ({ charges }: ForcedTrials) => charges.map(([key, downtime]) => ({ ...chargeOfKey(key), downtime }))

const byCause = (charges: ReturnType<typeof chargesOf>): [number, number][] =>
  [...Map.groupBy(charges, ({ cause }) => cause)].map(([cause, own]) => [
    cause,
    sum(own.map(({ downtime }) => downtime)),
  ])

export function forcingField(study: StudyTrials, s: number, level: number): Pick<ServiceResult, 'forcing'> {
  const forced = forcedOf(study, s)
  if (forced === null) return {}
  const { plan } = study
  const { sample, unreached } = forced
  const downtimes = valuesOf(sample, 'downtime')
  const scale = total(summariesOf(study.trials, s), t => t.measured) / (downtimes.length * plan.scenario.horizon)
  const charges = sample.flatMap(chargesOf).map(charge => ({ ...charge, downtime: charge.downtime * scale }))
  const causes = byCause(charges).sort(([a, x], [b, y]) => y - x || a - b)
  const samples = sample.map(part => byCause(chargesOf(part)))
  return {
    forcing: {
      sideRuns: totalOf(sample, 'sideRuns'),
      outagesPerYear: forcedRate(study, forced, level),
      meanOutage: sum(downtimes) / sum(valuesOf(sample, 'outages')),
      downtime: sum(causes.map(([, downtime]) => downtime)),
      phases: phasesOf([{ charges }]),
      causes: causes.map(([cause, downtime]) => ({ ...plan.causes[cause], downtime })),
      equalCauses: equalCausesOfSamples(plan, s, samples),
      unreached: unreached.map(({ label, share }) => ({ label, unavailability: share })),
    },
  }
}

export function firstEventNotes({ plan, firsts }: StudyTrials): Note[] {
  return [...(firsts ?? [])].map(([key, found]): Note => {
    const { metric, subject } = plan.scenario.expectations.find(target => firstKeyOf(target) === key)!
    const name = `${metric}(${subject})`
    const services = [subject]
    if (typeof found === 'string')
      return { code: 'R504', severity: 'note', message: `no importance sampling for ${name}: ${found}`, services }
    const runs = grouped(totalOf(found.sample, 'sideRuns'))
    const message = `the trials had too few ${found.topEvent.of}, so ${name} comes from ${runs} runs with forced failures (importance sampling)`
    return { code: 'R503', severity: 'note', message, services }
  })
}

export function forcingNotes(study: StudyTrials): Note[] {
  return [...(study.forced ?? [])].map(([s, forced]): Note => {
    const { id } = study.plan.scenario.services[s]
    if (typeof forced === 'string')
      return { code: 'R504', severity: 'note', message: `no importance sampling for ${id}: ${forced}`, services: [id] }
    const seen = outagesSeen(study, s)
    const few = seen === 0 ? 'no outage' : `only ${grouped(seen)} ${seen === 1 ? 'outage' : 'outages'}`
    const runs = grouped(totalOf(forced.sample, 'sideRuns'))
    const message = `the trials had ${few} of ${id}, so its figures come from ${runs} runs with forced failures (importance sampling)`
    return { code: 'R503', severity: 'note', message, services: [id] }
  })
}
