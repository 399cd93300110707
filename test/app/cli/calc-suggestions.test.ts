import seedrandom from 'seedrandom'
import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { plain } from '../../../src/base/diagnostics/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { fake } from './fake-environment.js'

const RUNS = 12
const NAMES = ['web', 'a: b', '# c', '{x}', "it's", 'null', '停 电', '- 1', '*', '`y`']

/** The text of an answer; null for a refusal. */
async function calc(args, text = '') {
  const on = fake({ files: { 'a.csv': text } })
  const code = await main(['calc', ...args], on.environment)
  expect([0, 2], `${args.join(' ')}\n${text}\n${on.err()}`).toContain(code)
  return code === 0 ? on.out() : null
}

const USUAL = { count: 'count: 1', mtbf: 'mtbf: 30d', mttr: 'mttr: 1h' }

/** Each line for a node, also in a comment or a note, between usual values of the other keys. */
function scenariosFor(answer) {
  const [, heartbeat, timeout] = /send every (\S+), wait (\S+)/.exec(answer) ?? []
  if (heartbeat !== undefined) {
    const standby = `{ heartbeat: ${heartbeat}, detector: { timeout: ${timeout} }, promotion: 1s }`
    return [`nodes: { n: { count: 2, mtbf: 30d, mttr: 1h } }\nservices: { s: { on: n, standby: ${standby} } }\n`]
  }
  const [notes, pasted = ''] = answer.split('for a node in a scenario\n')
  const lines = pasted.split('\n').map(line => line.trim().replace(/^# /, ''))
  const inNotes = notes.replaceAll('\n', ' ').match(/(?<=`)mt(bf|tr): [^`]*/g) ?? []
  const together = pasted.split('\n').flatMap(line => (/^ +\w/.test(line) ? [line.trim()] : []))
  const groups = [together, ...[...lines, ...inNotes].filter(Boolean).map(line => [line])]
  return groups
    .filter(group => group.length > 0)
    .map(group => {
      const keys = Object.values({ ...USUAL, ...Object.fromEntries(group.map(line => [line.split(':')[0], line])) })
      return `nodes:\n  n:\n    ${keys.join('\n    ')}\nservices: { s: { on: n } }\n`
    })
}

function errorsOf(text) {
  const { problems } = loadScenario(`version: 1\nname: a\nhorizon: 1y\n${text}`, 'a.yaml')
  return problems.filter(({ severity }) => severity === 'error').map(({ message }) => plain(message))
}

/** Commands with their file. Times spread evenly over the orders of magnitude from a microsecond on. */
function inputsOf(random) {
  const between = (low, high) => low * (high / low) ** random()
  const several = make => Array.from({ length: Math.round(between(1, 30)) }, (_, i) => make(i))
  const seconds = (low, high) => between(low, high).toFixed(6)
  const name = () => NAMES[Math.floor(random() * NAMES.length)]
  /** Times that are nearly equal, or of all magnitudes. */
  const sample = longest => {
    const [low, ratio] = [between(1e-6, longest), 1 + between(1e-9, 1e3) ** 5]
    return () => Number(seconds(low, Math.min(longest, low * ratio)))
  }
  const list = () => {
    const [up, down] = [sample(9e7), sample(9e6)]
    let time = 0
    const later = step => (time += step).toFixed(6)
    return `start_s,end_s,cause\n${several(() => `${later(up())},${later(down())},${name()}`).join('\n')}`
  }
  const log = () => {
    const step = Math.ceil(between(1, 1e7))
    const rows = several(i => `${name()}${i}`).flatMap(host =>
      ['up', 'down', 'up'].map((state, i) => `${1e9 + Math.round(step * (i + random()))},${host},${state}`),
    )
    return `time,host,state\n${rows.join('\n')}`
  }
  const table = () => {
    const [time, censored] = [sample(1e12), random()]
    return `time\n${several(() => `${time().toFixed(6)}${random() < censored ? '+' : ''}`).join('\n')}`
  }
  const failures = () => String(Math.floor(between(0.3, 1e6)))
  return {
    'history of a list': () => [['history', 'a.csv'], list()],
    'history of a log': () => [['history', 'a.csv'], log()],
    'fit of a list': () => [['fit', 'a.csv', '--as', 'repair'], list()],
    'fit of a log': () => [['fit', 'a.csv'], log()],
    'fit of lives': () => [['fit', 'a.csv', '--unit', 's', '--as', 'life'], table()],
    'fit of repairs': () => [['fit', 'a.csv', '--unit', 's', '--as', 'repair'], table()],
    detector: () => {
      const latency = between(1e-6, 100)
      const goal = random() < 0.5 ? '--within' : '--heartbeat'
      const link = ['--latency', `${latency.toFixed(6)}s`, '--loss', `${between(0.01, 20).toFixed(2)}%`]
      return [
        ['detector', ...link, goal, `${seconds(latency, 800 * latency)}s`, '--mistakes', `1/${seconds(1e-3, 1e9)}s`],
      ]
    },
    failures: () => [
      ['--failures', failures(), '--in', `${seconds(1e-6, 3e16)}s`, '--mttr', `${seconds(1e-6, 1e10)}s`],
    ],
  }
}

describe('a line that `nines calc` suggests is valid in a scenario', () => {
  it.each(Object.entries(inputsOf(seedrandom.alea('lines'))))('%s', async (_, draw) => {
    const faults = []
    let tried = 0
    for (let i = 0; i < RUNS; i++) {
      const [args, text] = draw()
      for (const scenario of scenariosFor((await calc(args, text)) ?? '')) {
        tried++
        faults.push(...errorsOf(scenario).map(error => `${error}\n${scenario}`))
      }
    }
    expect(faults).toEqual([])
    expect(tried).toBeGreaterThan(RUNS / 2)
  })
})
