/** Scenarios of the whole language, with more requests and without what sampling always refuses. */
import { generate } from '../whole-language/generate.js'
import { hasKey } from '../whole-language/schema.js'
import { anyMeasure } from './measures.js'
import { perSecond } from './units.js'

/** The comparison sets these itself. */
const KEYS_OF_RUN = ['expect', 'traffic', 'trials', 'precision', 'seed', 'variants', 'limits', 'name']

/** Their messages would be most of the work of weeks. */
const TALKATIVE = ['protocol', 'standby', 'kubernetes']

/** Scenarios of minutes have requests. Those of hours and weeks have keys that these lack, so some get a plain workload. */
function findScenario(dice, seed: string) {
  const needsWorkload = dice.chance(0.8)
  for (let number = 0; ; number++) {
    const file = generate(seed, number)
    const isAffordable = file.horizon === '1h' || !hasKey(file, ...TALKATIVE)
    if (needsWorkload ? file.workload : !file.workload && isAffordable) return file
  }
}

const withoutSessions = file => JSON.parse(JSON.stringify(file), (_, value) => value?.sessions?.active ?? value)

function raiseLoad({ pick }, file) {
  const factor = pick(2, 10, 30)
  file.horizon = factor === 2 ? '30m' : '12m'
  for (const workload of Object.values(file.workload)) {
    const arrivals = JSON.stringify(workload.arrivals.clients ? '1/s' : workload.arrivals)
    workload.arrivals = JSON.parse(arrivals.replace(/(\d+)\/s/g, (_, rate) => perSecond(factor * rate)))
    delete workload.connections
  }
}

function addWorkload({ pick }, file) {
  const rate = { '1h': pick(2, 10), '56d': 0.02, '1y': 0.003 }[file.horizon]
  const to = file.services.shop ? 'shop' : Object.keys(file.services).at(-1)
  file.workload = { users: { to, arrivals: perSecond(rate), service: { exponential: '20ms' } } }
}

export function anyKeys(dice, seed: string) {
  const file = withoutSessions(findScenario(dice, seed))
  for (const key of KEYS_OF_RUN) delete file[key]
  if (file.workload) raiseLoad(dice, file)
  else addWorkload(dice, file)
  return { measure: anyMeasure(dice), file }
}
