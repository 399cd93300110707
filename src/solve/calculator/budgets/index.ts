/** Calculations about promises: allowed downtime, repair times, error budgets, alerts and credits. */
export {
  type BurnAlert,
  burnAlerts,
  detectionTime,
  failuresToFire,
  resetTime,
  timesAtRate,
} from './alerts.js'
export { type CreditTiers, creditFor } from './credits.js'
export { allowedUnavailability, type Budget, downtimeBudgets, lengthFrom } from './error-budget.js'
export { burnRate, exhaustion, standing } from './spending.js'
export { type Cycle, cycleUnavailability, meanDownAllowed, meanUpNeeded } from './steady-state.js'
