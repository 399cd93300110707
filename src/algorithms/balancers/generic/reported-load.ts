import { real } from '../../../base/options/index.js'
import { isJoining } from '../contract.js'
import { described } from '../description.js'
import { BY_RESPONSES } from '../traits.js'
import { type GenericConfig, genericPolicy } from './generic-policy.js'
import { smoothest } from './rotations.js'

export interface ReportedLoadConfig extends GenericConfig {
  /** The cost of an error, in units of a server's capacity; 1 by default. */
  readonly errorPenalty?: number
}

/**
 * Dynamic weights: requests per second for each unit of utilisation, where errors count as load (gRPC proposal A58).
 * Smooth round robin by these weights. A server without a report has the mean weight of the others.
 */
export const reportedLoad = genericPolicy<ReportedLoadConfig, { readonly current: number[]; readonly worth: number[] }>(
  {
    name: 'reported-load',
    start: ({ servers }) => ({ current: servers.map(() => 0), worth: servers.map(() => 0) }),
    choose({ own, roster, candidates }) {
      const known = candidates.filter(i => own.worth[i] > 0)
      const mean = known.length === 0 ? 1 : known.reduce((sum, i) => sum + own.worth[i], 0) / known.length
      const weight = roster.weight.map((base, i) => base * (own.worth[i] > 0 ? own.worth[i] : mean))
      return smoothest(own.current, weight, candidates)
    },
    observe({ errorPenalty = 1 }, own, event) {
      if (isJoining(event)) own.worth[event.server] = 0
      if (event.kind !== 'load') return
      const { rate, errors, utilization } = event.report
      const load = rate > 0 ? utilization + (errors / rate) * errorPenalty : 0
      own.worth[event.server] = load > 0 ? rate / load : 0
    },
  },
)

export const describedReportedLoad = described(reportedLoad, {
  about: 'round robin by weights from the load that servers report',
  source: 'gRPC proposal A58',
  traits: { ...BY_RESPONSES, usesLoadReports: true },
  options: {
    errorPenalty: real('1', [0, null], 1, 'how much errors lower the weight of a server', 'gRPC proposal A58'),
  },
  server: {},
})
