import type { Scenario } from '../../../scenario/index.js'
import { compileWithMessages, startWorld, stride, type World } from '../../cluster/index.js'
import { Trace, type TraceRecord } from '../../kernel/index.js'
import { turn } from '../run/trials.js'
import { type Variation, vary } from '../run/variation.js'

export interface TrialOptions extends Variation {
  readonly seed?: string
  readonly trial: number
}

type Sink = (record: TraceRecord) => void

/** Runs one trial and passes every record to `sink`, in order: faults, messages, roles, outages. */
export function traceTrial(written: Scenario, options: TrialOptions, sink: Sink): void {
  traced(written, options, sink).run()
}

/** The same, but lets the event loop turn within the trial, so that signals are handled. */
export async function traceTrialInTurns(written: Scenario, options: TrialOptions, sink: Sink): Promise<void> {
  const world = traced(written, options, sink)
  while (world.run(undefined, stride) === 'events') await turn()
}

function traced(written: Scenario, options: TrialOptions, sink: Sink): World {
  const { scenario } = vary(written, options)
  return startWorld(
    compileWithMessages(scenario),
    options.seed ?? scenario.seed,
    options.trial,
    new Trace('detail', sink),
  )
}
