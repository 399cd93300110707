import { diceOf } from './dice.js'
import { addDisaster } from './disasters.js'
import { addFallbacks } from './fallbacks.js'
import { addFaults } from './faults.js'
import { addCrew, addDomains, addNetwork } from './machines.js'
import { addOperations } from './operations.js'
import { addServiceHours, addSwitchovers } from './schedules.js'
import { hasKey } from './schema.js'
import { addBackups, addServices } from './services.js'
import { addSettings } from './settings.js'
import { addCosts, addDetectors, addTargets } from './targets.js'
import { SCALES, timesOf } from './times.js'
import { addConnections, addTraffic } from './traffic.js'

/** What half of the scenarios are aimed at, with the scales that show it. The others draw everything evenly. */
const AIMS = { pods: ['minutes'], presets: ['weeks', 'weeks', 'hours'], disaster: ['weeks'] }

/** A small scenario that may have any key of the language, as plain data. It depends only on the arguments. */
export function generate(seed: string, number: number) {
  const dice = diceOf(seed, number)
  const aim = dice.chance(0.5) ? dice.pick(...Object.keys(AIMS)) : null
  const scale = dice.pick(...(AIMS[aim] ?? ['weeks', 'weeks', 'weeks', 'hours', 'minutes']))
  const file = { version: 1, name: `Scenario ${number} of ${seed}`, horizon: SCALES[scale].horizon }
  // The steps add to `file`, and note in the other fields what later steps may refer to.
  const system = {
    dice,
    aim,
    scale,
    time: timesOf(dice, SCALES[scale]),
    file,
    domains: [],
    spread: null,
    podSets: {},
    stores: [],
  }
  addCrew(system)
  if (aim === 'disaster') addDisaster(system)
  else addAnySystem(system)
  addCosts(system)
  // Some targets need a whole year, which is affordable without messages and weekly events.
  if (scale === 'weeks' && !hasKey(file, 'protocol', 'standby', 'kubernetes', 'detectors', 'at')) file.horizon = '1y'
  addTargets(system)
  // Equal parts must not share an object, or a setting would be added to all of them.
  system.file = JSON.parse(JSON.stringify(file))
  addSettings(system)
  // The balancer of pods follows the endpoints, and may have no health check.
  const { shop } = system.file.services
  if (shop?.on in system.podSets) delete shop.balancer?.['health-check']
  addKeysOfRun(system)
  addConnections(system)
  const own = diceOf(`${seed} schedules`, number)
  const withOwnDice = { ...system, dice: own, time: timesOf(own, SCALES[scale]) }
  addSwitchovers(withOwnDice)
  addServiceHours(withOwnDice)
  addFallbacks(withOwnDice)
  return system.file
}

function addAnySystem(system) {
  addDomains(system)
  addNetwork(system)
  addServices(system)
  if (system.scale === 'minutes') addTraffic(system)
  addFaults(system)
  addBackups(system)
  addOperations(system)
  addDetectors(system)
}

function addKeysOfRun({ dice: { maybe, pick }, scale, file }) {
  const allowsSteadyStart = !hasKey(file, 'kubernetes', 'backup', 'manual', 'dormancy', 'paged', 'replacement')
  Object.assign(
    file,
    maybe(0.1, {
      question: 'Does it hold?',
      description: 'A generated system.',
      seed: 'own',
      trials: 20,
      precision: '10%',
    }),
    maybe(0.1, { warmup: '2m', limits: { 'events-per-trial': 1_000_000, 'outages-kept': 5 } }),
    maybe(0.05, { variants: { today: {}, shorter: { horizon: '5m' } } }),
    allowsSteadyStart && maybe(0.5, { start: 'steady' }),
    scale === 'minutes' && maybe(0.1, { fidelity: 'full' }),
    scale === 'weeks' &&
      maybe(0.1, pick({ calendar: 'julian' }, { calendar: 'gregorian', 'start-date': '2027-01-01' })),
  )
}
