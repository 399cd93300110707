import type { PolicyEvent } from '../contract.js'
import type { GrpcConfig, GrpcPolicy } from './config.js'
import type { GrpcState } from './state.js'
import { nextStride, strideWeights } from './static-stride.js'

/** A58: static stride scheduling by the latest weights; plain round robin if fewer than two are known. */
export function byReports(
  policy: Extract<GrpcPolicy, { by: 'weighted_round_robin' }>,
  state: GrpcState,
  members: number[],
  now: number,
): number {
  if (state.taken === null || state.taken.changes !== state.roster.changes || now >= state.taken.until) {
    const weights = strideWeights(members.map(i => weightOf(policy, state, i, now)))
    state.taken = { changes: state.roster.changes, members, weights, until: now + (policy.update ?? 1e6) }
  }
  const { weights } = state.taken
  if (weights === null) {
    const i = members[state.sequence % members.length]
    state.sequence = (state.sequence + 1) % 4294967296
    return i
  }
  const { index, sequence } = nextStride(weights, state.sequence)
  state.sequence = sequence
  return state.taken.members[index]
}

function weightOf(
  { blackout = 10e6, expiration = 180e6 }: Extract<GrpcPolicy, { by: 'weighted_round_robin' }>,
  state: GrpcState,
  i: number,
  now: number,
): number {
  if (state.reportedAt[i] < 0) return 0
  if (now - state.reportedAt[i] >= expiration) {
    state.reportingSince[i] = -1
    return 0
  }
  if (blackout > 0 && (state.reportingSince[i] < 0 || now - state.reportingSince[i] < blackout)) return 0
  return state.worth[i]
}

/** A58: requests per second over utilisation, plus the error penalty. A report without load is ignored. */
export function report(
  { policy }: GrpcConfig,
  state: GrpcState,
  { server, report: reported, now }: Extract<PolicyEvent, { kind: 'load' }>,
): void {
  if (policy.by !== 'weighted_round_robin' || reported.utilization <= 0 || reported.rate <= 0) return
  const penalty = reported.errors > 0 ? (reported.errors / reported.rate) * (policy.errorPenalty ?? 1) : 0
  state.worth[server] = reported.rate / (reported.utilization + penalty)
  state.reportedAt[server] = now
  if (state.reportingSince[server] < 0) state.reportingSince[server] = now
}
