import { SeedTree } from '../../src/base/random/index.js'
import type { Scenario } from '../../src/scenario/index.js'
import { componentImportances, figuresOfGroups, Model, serviceBounds } from '../../src/solve/model/index.js'
import { meanOver, ofService, trialsOf } from './trials.js'

/**
 * A file with crews, spares or dormancy, whose last service is down often enough for short trials.
 *
 * @param isMarkov true for exponential times only
 */
export function dependentScenario(seed: string, isMarkov: boolean): string {
  const stream = new SeedTree(seed).stream()
  const pick = <T>(...options: T[]): T => options[stream.below(options.length)]
  const sometimes = (text: string): string => pick('', '', `, ${text}`)
  const time = (hours: number): string =>
    isMarkov
      ? `{ exponential: ${hours}h }`
      : pick(
          `{ exponential: ${hours}h }`,
          `{ constant: ${hours}h }`,
          `${hours / 2}h..${1.5 * hours}h`,
          `{ lognormal: { median: ${hours / 2}h, p99: ${6 * hours}h } }`,
        )
  const life = (days: number): string =>
    isMarkov ? `${days}d` : pick(`${days}d`, `${days}d`, `{ weibull: { shape: ${pick(0.7, 2)}, mean: ${days}d } }`)
  const repair = (): string => `repair: { repair: ${time(pick(4, 4, 12))}${sometimes(`detect: ${time(2)}`)} }`
  const group = (count: number, spares: string): string => {
    const second = sometimes(`failures: { disk: { mtbf: 90d, ${repair()} } }`)
    const rest = `${pick(', crew: ops', ', crew: ops', ', crew: far', '')}${sometimes('spread: zones')}${second}${spares}`
    return `{ count: ${count}, mtbf: ${life(pick(10, 40))}, ${repair()}${rest} }`
  }
  const hours = isMarkov ? '' : sometimes('hours: Mon-Fri 09:00-17:00')
  const standby = `standby: { dormancy: ${pick('0%', '30%')}, detector: { timeout: 3s }, promotion: 1s }`
  return `horizon: 8y
crews:
  ops: { count: ${pick(1, 1, 2)}${sometimes(`response: ${time(1)}`)}${hours} }
  far: { count: 1 }
zones:
  z: { count: 2${sometimes(`mtbf: 300d, mttr: ${time(3)}${sometimes('crew: ops')}`)} }
nodes:
  a: ${group(pick(2, 3, 4), sometimes(`spares: { count: ${pick(0, 1, 2)}, restock: ${time(48)} }`))}
  b: ${group(2, '')}
faults:
  other: { mtbf: 20d, for: ${time(3)}, ${pick('crash: a-1', 'slow: a, factor: 2', 'errors: { service: top, share: 2% }')}${sometimes('crew: ops')} }
services:
  back: { on: b, ${pick('needs: 1', 'needs: 1', standby)} }
  top: { on: ${pick('a, needs: 2', 'a, needs: 2', '[a, b], needs: 3')}${pick('', ', depends-on: back')} }
`
}

/** The figures of the last service by formula, and their means over trials. */
export function bothAnswers(scenario: Scenario, trials: number) {
  const model = new Model(scenario)
  const s = scenario.services.length - 1
  const topEvent = model.ask(model.structure.serviceDown(s))
  const summaries = ofService(trialsOf(scenario, trials), s)
  const perTime = (of: (summary: (typeof summaries)[number]) => number) =>
    meanOver(summaries.map(one => of(one) / one.measured))
  const importances = componentImportances(topEvent, model.components, model.probabilities)
  return {
    solved: {
      ...serviceBounds(model, s, topEvent),
      ...figuresOfGroups(model, s, topEvent),
      rate: importances.reduce((sum, { rate }) => sum + rate, 0),
      hasFailovers: model.failoverShare(s) > 0,
    },
    unavailability: perTime(({ downtime }) => downtime),
    rate: perTime(({ outages }) => outages),
    waiting: perTime(({ charges }) =>
      charges.reduce((sum, { phase, downtime }) => (phase === 'crew' || phase === 'spare' ? sum + downtime : sum), 0),
    ),
  }
}
