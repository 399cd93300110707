import type { Forecast } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import type { Experiments, StudyOptions } from './experiments.js'

/** Number of events of the first measurement, and the maximum of the last one. */
const FIRST_EVENTS = 500
const PROBE_EVENTS = 500_000
/** Starting and ending a trial takes time even with few events; this is that time in events. */
const PROBE_TRIALS = 5000
/** A long trial is judged from several short ones, because a single one may be one outage from end to end. */
const STRETCHES = 5
/** Seconds of measurement that are enough. An event may take a thousand times as long in one scenario as in another. */
const LONG_ENOUGH = 0.4
/** The first measurement also warms up the simulator. It counts only when it took this many seconds. */
const LONG_FIRST = 2

/**
 * Estimates the seconds that a study will take on this machine. Some of its trials, or parts of them, run on one worker
 * and are timed. The measurement grows up to half a million events, until it takes long enough. Null when no events are
 * expected. Importance sampling and a sample of requests after the trials are left out, as the forecast's notes say.
 */
export async function secondsFor(
  scenario: Scenario,
  forecast: Forecast,
  options: StudyOptions,
  experiments: Experiments,
  now: () => number,
): Promise<number | null> {
  if (forecast.eventsPerTrial <= 0) return null
  for (let events = FIRST_EVENTS; ;) {
    const affordable = Math.floor(events / forecast.eventsPerTrial)
    const whole = affordable >= 1
    const trials = whole ? Math.min(forecast.trials, affordable, PROBE_TRIALS) : STRETCHES
    const began = now()
    let simulated = began
    const stop = { requested: false }
    const result = await experiments.runStudy(
      whole ? { ...scenario, precision: 0 } : stretchOf(scenario, events / forecast.eventsPerTrial / STRETCHES),
      {
        ...options,
        trials,
        precision: undefined,
        workers: 1,
        stop,
        onProgress: ({ done }) => {
          simulated = now()
          stop.requested = done === trials
        },
      },
    )
    const ended = now()
    const simulating = ((simulated > began ? simulated : ended) - began) / 1000
    const all = whole && trials === forecast.trials
    const enough = events === FIRST_EVENTS ? LONG_FIRST : LONG_ENOUGH
    if (simulating < enough && events < PROBE_EVENTS && !all) {
      const more = Math.min(20, Math.max(4, (2 * LONG_ENOUGH) / simulating))
      events = Math.min(PROBE_EVENTS, Math.ceil(events * more))
      continue
    }
    const short = affordable > PROBE_TRIALS
    if (!short && result.events === 0) return null
    // The events of a sampled result may include those of its sample, which does not grow with the trials.
    const planned = whole ? trials * forecast.eventsPerTrial : events
    const probed = result.sampled === undefined ? result.events : planned
    const times = short ? forecast.trials / trials : forecast.events / probed
    // The result is assembled once, whatever the number of trials.
    return (simulating * times) / options.workers + (ended - began) / 1000 - simulating
  }
}

/**
 * The first days are not typical of a trial in which everything starts new, so a part of such a trial starts in the
 * long run.
 */
function stretchOf(scenario: Scenario, share: number): Scenario {
  return { ...scenario, horizon: Math.max(1, Math.round(scenario.horizon * share)), precision: 0, start: 'steady' }
}
