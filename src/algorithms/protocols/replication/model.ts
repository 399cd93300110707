import type { Mutant } from '../mutants/mutant.js'
import type { AnyProtocol } from '../protocol-for.js'
import type { Traits } from '../traits.js'
import { usualTraits } from '../traits.js'
import type { LeaderlessConfig, PrimaryConfig } from './config.js'
import { type Gaps, gapsWithoutPrimary, gapsWithPrimary } from './guarantees.js'
import { type LeaderlessState, leaderless } from './leaderless.js'
import { inWords } from './messages.js'
import { leaderlessMutants, primaryMutants } from './mutants.js'
import { type PrimaryState, storedInWords } from './state.js'
import { withPrimary } from './with-primary.js'

/** One of the two protocols with its settings, and what they claim. */
export interface ReplicationModel {
  readonly protocol: AnyProtocol
  readonly config: PrimaryConfig | LeaderlessConfig
  readonly traits: Traits<unknown>
  readonly gaps: Gaps
  readonly mutants: readonly Mutant[]
  /** The written values that a member has, in the order in which they replace each other. */
  valuesIn(state: unknown): readonly number[]
}

const traitsOf = (hasLeader: boolean, timeout: number): Traits<unknown> => ({
  ...usualTraits,
  round: 'epoch',
  hasLeader,
  roles: { leading: ['primary'], choosing: [] },
  waits: () => [timeout],
  orders: {},
})

export const modelWithPrimary = (config: PrimaryConfig): ReplicationModel => ({
  protocol: withPrimary,
  config,
  traits: { ...traitsOf(true, config.timeout), inWords, storedInWords },
  gaps: gapsWithPrimary(config),
  mutants: primaryMutants,
  valuesIn: (state: PrimaryState) => (state.role === 'server' ? state.log.values : []),
})

export const modelWithoutPrimary = (config: LeaderlessConfig): ReplicationModel => ({
  protocol: leaderless,
  config,
  traits: traitsOf(false, config.timeout),
  gaps: gapsWithoutPrimary(config),
  mutants: leaderlessMutants,
  valuesIn: ({ versions }: LeaderlessState) => versions.map(({ value }) => value),
})
