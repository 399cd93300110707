/** Reordering services or nodes changes no main service, cost or decided verdict. */
import { systemOf } from '../../../../src/app/library/system/index.js'
import { leadService } from '../../../../src/scenario/index.js'
import { usedByAny } from '../../../../src/simulate/compare/changes.js'
import { drawLoadedSystem } from '../loaded-systems.js'
import { load } from '../subject.js'

const reversed = map => map && Object.fromEntries(Object.entries(map).reverse())
const reordered = file => ({ ...file, nodes: reversed(file.nodes), services: reversed(file.services) })

/** Without a target or a workload, only their order can choose among several services that nothing uses. */
function isChosenByOrder(scenario): boolean {
  const ids = scenario.services.filter(({ readsOf }) => readsOf === undefined).map(({ id }) => id)
  const hasTarget = scenario.expectations.some(({ subject }) => ids.includes(subject))
  return !hasTarget && scenario.workloads.length === 0 && ids.length - usedByAny(scenario, ids).length > 1
}

function choicesIn(file) {
  const { scenario } = load(file)
  if (isChosenByOrder(scenario)) return {}
  const { services, costs } = scenario
  return {
    'the main service': services[leadService(scenario)].id,
    'the subject of the picture': systemOf(scenario).subject,
    'the price of outages': `${costs?.perOutageHour.map((price, s) => `${services[s].id} ${price}`).sort()}`,
  }
}

function changedChoices(file): string[] {
  const before = choicesIn(file)
  return Object.entries(choicesIn(reordered(file)))
    .filter(([what, choice]) => choice !== before[what])
    .map(([what, choice]) => `${what} is ${choice}, and was ${before[what]}: ${JSON.stringify(file)}`)
}

/** Another order may change the draws, so a verdict counts as changed only if it is so for all these seeds. */
const SEEDS = ['a', 'b', 'c']

async function changedVerdicts(file, answer): Promise<string[]> {
  let changed = [...file.expect.keys()]
  for (const seed of SEEDS) {
    const before = await answer(file, seed)
    const after = await answer(reordered(file), seed)
    changed = changed.filter(i => `${[before, after].map(one => one?.expectations[i].verdict).sort()}` === 'fail,pass')
    if (changed.length === 0) break
  }
  return changed.map(i => `the verdict on ${JSON.stringify(file.expect[i])} turns: ${JSON.stringify(file)}`)
}

export async function orderDoesNotMatter(subject, system = drawLoadedSystem(subject.file.name)): Promise<string[]> {
  const costs = { 'per-node-month': 100, 'per-outage-hour': 1000 }
  const expect = ['request-availability(users) >= 95%', 'latency(users, p99) <= 1s']
  const loaded = { ...system.scripted, horizon: '40s', costs, expect }
  const files = [loaded, subject.file]
  const simulate = (file, seed: string) => subject.run(file, { trials: 3, seed })
  const findings = [
    ...[...files, ...files.map(file => ({ ...file, expect: undefined }))].flatMap(changedChoices),
    ...(await changedVerdicts(subject.file, subject.solveChanged)),
    ...(await changedVerdicts(loaded, simulate)),
  ]
  if (findings.length > 0) return findings.slice(0, 1)
  // It throws for a capped scenario.
  subject.firstTrial()
  return changedVerdicts(subject.file, simulate)
}
