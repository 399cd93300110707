import { afterFailuresInRow, BY_RESPONSES, type Exclusion, type PolicyTraits } from '../traits.js'
import type { FinagleConfig } from './config.js'

function exclusionOf(config: Partial<FinagleConfig>): Exclusion | null {
  const { servers = [], accrual = 'hybrid', failures = 5, successRate = 0.8, window = 30e6, leastDead = 5e6 } = config
  if (accrual === 'none') return null
  return {
    ...afterFailuresInRow(accrual === 'success-rate' ? Infinity : failures, leastDead),
    sureFor: leastDead,
    ...(accrual !== 'consecutive' && { byShare: { share: 1 - successRate, window } }),
    // If all servers are dead, it asks one of them.
    most: servers.length - 1,
  }
}

export const finagleTraits = (config: Partial<FinagleConfig>): PolicyTraits => ({
  ...BY_RESPONSES,
  runTimeWeights: 'ignored',
  runsInClient: true,
  retries: config.maxEffort === 0 ? 'elsewhere' : 'anywhere',
  isProduct: true,
  exclusion: exclusionOf(config),
})
