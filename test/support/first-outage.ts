import { loadScenario, type Scenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { solveScenario } from '../../src/solve/result/index.js'

export const HOUR = 3_600_000_000

export function scenarioWith(text: string, ...targets: string[]): Scenario {
  const head = `${/^version:/m.test(text) ? '' : 'version: 1\nname: First outage\n'}${/^horizon:/m.test(text) ? '' : 'horizon: 1y\n'}`
  const { scenario, problems } = loadScenario(`${head}${text}\nexpect: ${JSON.stringify(targets)}\n`, 'a.yaml')
  if (!scenario) throw new Error(JSON.stringify(problems.map(({ message }) => message)))
  return scenario
}

export const simulated = (text: string, ...targets: string[]) =>
  runStudy(scenarioWith(text, ...targets), { workers: 1, file: 'a.yaml' })

export const solved = (text: string, ...targets: string[]) =>
  solveScenario(scenarioWith(text, ...targets), { file: 'a.yaml', cutSets: null, reproduce: '' })

export const pair = (mtbf: string, mttr: string): string =>
  `nodes: { db: { count: 2, mtbf: ${mtbf}, mttr: ${mttr} } }\nservices: { db: { on: db, needs: 1 } }\n`

/** The textbook's standby pair with one crew. Its failovers take less than a second. */
export const standbyPair = (dormancy: string): string => `crews: { ops: { count: 1 } }
nodes: { db: { count: 2, mtbf: 100h, mttr: 2h, crew: ops } }
services:
  db: { on: db, standby: { heartbeat: 100ms, detector: { timeout: 500ms }, dormancy: ${dormancy} } }
`

/** The distributed database of Sanders and Malhis. With `hasCrews`, each of its nine groups has one. */
export function distributedDatabase(mttr: string, hasCrews = false): string {
  const groups = [
    ...['cpu', 'left', 'right'].map(id => ({ id, count: 2, mtbf: '2000h', needs: 1 })),
    ...[1, 2, 3, 4, 5, 6].map(n => ({ id: `disks${n}`, count: 4, mtbf: '6000h', needs: 3 })),
  ]
  const each = (line: (group: (typeof groups)[number]) => string): string =>
    groups.map(group => `  ${group.id}: { ${line(group)} }`).join('\n')
  return `${hasCrews ? `crews:\n${each(() => 'count: 1')}` : ''}
nodes:
${each(({ id, count, mtbf }) => `count: ${count}, mtbf: ${mtbf}, mttr: ${mttr}${hasCrews ? `, crew: ${id}` : ''}`)}
services:
  all: { depends-on: [${groups.map(({ id }) => id)}] }
${each(({ id, needs }) => `on: ${id}, needs: ${needs}`)}
`
}
