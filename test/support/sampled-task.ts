import { performInSteps } from '../../src/simulate/study/sampled/index.js'

/** Does a task of sampled traffic without pauses. */
export function perform(...args: Parameters<typeof performInSteps>) {
  const steps = performInSteps(...args)
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value
}
