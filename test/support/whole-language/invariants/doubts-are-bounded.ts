import { diceOf } from '../dice.js'
import { load } from '../subject.js'
import { calmFileOf } from './faults-act.js'

/** Faults that many services and presets do not model. Each takes a group of nodes. */
const unmodelled = (group: string, others: string[]) => [
  { slow: group, factor: 3 },
  { 'disk-stall': group },
  { delay: { between: [group, ['clients', ...others]], by: '3s' } },
  { loss: { between: [group, ['clients', ...others]], probability: '30%' } },
  { 'one-way': { from: group, to: ['clients', ...others] } },
]

/** A fault of 5 s is a small part of the hour, so that no recovery takes the half that the targets allow. */
const FAULT = { at: '30s', for: { constant: '5s' } }

/** A target that passes if the nodes crash instead is not left open by the doubt about a fault that is not modelled. */
export async function doubtsAreBounded(subject): Promise<string[] | null> {
  const calm = { ...calmFileOf(subject.file), horizon: '1h' }
  if (calm.nodes === undefined || load(calm).scenario === null) return null
  const group = diceOf(subject.file.name, 1).pick(...Object.keys(calm.nodes))
  const others = Object.keys(calm.nodes).filter(other => other !== group)
  async function targetsWith(effect) {
    const file = { ...calm, faults: { trouble: { ...FAULT, ...effect } } }
    return (await subject.run(file, { trials: 3, seed: 'short', trialsOnly: true })).expectations
  }
  const atWorst = await targetsWith({ crash: group })
  if (atWorst.every(({ verdict }) => verdict !== 'pass')) return null
  const findings = []
  for (const effect of unmodelled(group, others)) {
    const isDoubted = ({ verdict, why }, t: number): boolean =>
      verdict === 'unknown' &&
      atWorst[t].verdict === 'pass' &&
      /^trouble (slows|strikes|acts|can)|\(trouble\)/.test(why)
    const open = (await targetsWith(effect)).find(isDoubted)
    if (open) findings.push(`${open.text} passes with a crash of ${group}, but ${open.why}: ${JSON.stringify(calm)}`)
  }
  return findings
}
