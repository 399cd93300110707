import { describeMessage } from '../../../algorithms/protocols/index.js'
import { CheckError } from '../check-error.js'
import type { Subject } from '../subject.js'
import { shown, thrown } from './contract.js'
import { activity } from './guard.js'

/** A message in the words of its protocol. */
export function describe({ protocol, module }: Subject, message: unknown): string {
  const help = 'return one short line for every message'
  let text: unknown
  try {
    activity.calls(': `describe`')
    text = describeMessage(protocol, message)
  } catch (error) {
    throw new CheckError(`\`describe\` threw ${thrown(error, module)} for the message ${shown(message)}`, help)
  }
  if (typeof text !== 'string')
    throw new CheckError(`\`describe\` returned ${shown(text)} for the message ${shown(message)}`, help)
  return text.slice(0, 200).trim() || 'message'
}
