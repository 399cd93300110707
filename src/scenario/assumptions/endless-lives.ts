import { type Distribution, mean } from '../../base/distributions/index.js'
import { nodesStruck } from '../faults/fault-kinds.js'
import { nodesInside } from '../faults/nodes-inside.js'
import type { FailureMode } from '../scenario.js'
import type { BreachFinder } from './rules.js'

const lacksMean = (life: Distribution): boolean => mean(life) === Infinity

export const endlessLives: BreachFinder = {
  breaks: 'finite-lives',
  find(scenario) {
    const { domains, nodes, faults } = scenario
    const among = (failures: readonly FailureMode[]): FailureMode[] => failures.filter(one => lacksMean(one.lifetime))
    const found = (of: string, struck: readonly number[]) => ({
      reason: `${of}: its life has no mean`,
      of,
      nodes: struck,
    })
    return [
      ...domains.flatMap(({ id, kind, failures }, d) =>
        among(failures).map(({ name }) => found(`${kind} ${id}/${name}`, nodesInside(scenario)[d])),
      ),
      ...nodes.flatMap(({ id, failures }, n) => among(failures).map(({ name }) => found(`${id}/${name}`, [n]))),
      ...faults
        .filter(({ when }) => when.kind === 'law' && lacksMean(when.law))
        .map(({ id, effect }) => found(id, nodesStruck(scenario, effect, nodesInside(scenario)))),
    ]
  },
}
