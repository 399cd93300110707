import { escapeControls } from '../../base/diagnostics/index.js'
import { counted } from '../../results/report/index.js'
import type { Execution } from '../../simulate/compare/index.js'
import type { PlannedWork } from '../../simulate/study/index.js'
import type { Environment } from './environment.js'
import { type Interrupt, stopAtInterrupt } from './interrupt.js'
import { memoryGuard } from './memory-guard.js'
import { Pace, roughTime } from './pace.js'
import { progressOn } from './progress.js'

/** More threads than this only use memory. */
const MOST_WORKERS_PER_CPU = 8

export const workersOf = (environment: Environment, asked = environment.cpus): number =>
  Math.min(asked, MOST_WORKERS_PER_CPU * environment.cpus)

export const paceOn = (environment: Environment, workers = environment.cpus): Pace =>
  new Pace(environment.now, Math.min(workers, environment.cpus))

const BY_CERTAINTY = { about: 'about', least: 'at least', most: 'at most' } as const

/** `note: 100 trials will take about 20m` */
export function describeWait(wait: PlannedWork & { readonly seconds: number }): string {
  const { trials, seconds, bound, isFurther, isSample, maySample, later = 0 } = wait
  const what = isSample ? 'the sample of requests' : counted(trials, isFurther ? 'further trial' : 'trial')
  const more = later > 0 ? `, and up to ${later} more may follow` : ''
  const sampling = maySample ? '; --traffic sampled takes a small part of that' : ''
  return `note: ${what} will take ${BY_CERTAINTY[bound]} ${roughTime(seconds)}${more}${sampling}`
}

export type CommandExecution = Required<Omit<Execution, 'store' | 'versions' | 'stop'>> & { readonly stop: Interrupt }

/** Does work with the threads of this machine, an estimate of its time, a line of progress, and a handler for Ctrl-C. */
export async function execute<T>(
  environment: Environment,
  { workers, quiet }: { readonly workers?: number; readonly quiet?: boolean },
  work: (execution: CommandExecution, say: (text: string) => void) => Promise<T>,
): Promise<T> {
  const line = progressOn(environment, '')
  const stop = stopAtInterrupt(environment, line.clear)
  const guardMemory = memoryGuard(environment)
  const pace = paceOn(environment, workers)
  let describe = (): string => 'the first trials'
  const say = (text: string): void => {
    line.clear()
    if (!quiet) environment.stderr.write(`${escapeControls(text)}\n`)
  }
  const withTimeLeft = (): string => {
    const seconds = pace.secondsLeft()
    return seconds === null ? describe() : `${roughTime(seconds)} left, ${describe()}`
  }
  const onTurn = (events = 0): void => {
    guardMemory()
    pace.count(events)
    const wait = pace.takeAnnouncement()
    if (wait !== null) say(describeWait(wait))
    if (!quiet) line.say(withTimeLeft)
  }
  const onProgress = (latest: () => string): void => {
    describe = latest
    onTurn()
  }
  try {
    const onPlan = (planned: PlannedWork): void => pace.plan(planned)
    return await work({ workers: workersOf(environment, workers), stop, onTurn, onPlan, onProgress }, say)
  } finally {
    line.clear()
  }
}
