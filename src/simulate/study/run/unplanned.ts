/** Trials as they count without maintenance, so that every estimate has a form without it. */

import type { Measure } from '../../../scenario/index.js'
import type { ServiceOrBatch, TrialOrBatch } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { unplannedOf, unplannedPlanOf } from '../estimates/unplanned-plan.js'
import type { StudyTrials } from './study-trials.js'
import { summariesOf } from './study-trials.js'

/** The trials with only the unplanned outages of service `s`. They have no other service. */
export function unplannedStudyOf(study: StudyTrials, s: number): StudyTrials {
  const { sample: _, ...rest } = study
  const trials = summariesOf(study.trials, s).map((service, t): TrialOrBatch => {
    const services: ServiceOrBatch[] = []
    services[s] = unplannedOf(service)
    const counts = { trial: study.trials[t].trial, measured: service.measured, events: 0, fingerprint: '' }
    return {
      format: 'nines.trial/1',
      ...counts,
      trials: service.trials,
      services,
      nodes: [],
      domains: [],
      detectors: [],
      workloads: [],
      groups: [],
    }
  })
  return { ...rest, plan: unplannedPlanOf(study.plan), trials }
}

/** For a measure with `unplanned`, the same question about the trials of `unplannedStudyOf`. Others stay as they are. */
export function withoutMaintenanceFor<M extends Measure>(
  study: StudyTrials,
  asked: M,
): { study: StudyTrials; measure: M } {
  const { unplanned, ...measure } = asked
  if (!unplanned) return { study, measure: asked }
  return { study: unplannedStudyOf(study, subjectOf(study.plan.scenario, asked).place), measure: measure as M }
}
