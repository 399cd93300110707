import { CheckError } from '../check-error.js'
import type { Subject } from '../subject.js'
import { thrown } from './contract.js'
import { activity } from './guard.js'
import { runtimeOf, UncaughtException } from './runtime.js'
import { CONTRACT, UNCAUGHT_EXCEPTION, type Violation } from './step.js'

const ENDS_PROCESS = 'an error that nothing catches would end the process'

/** What it means that a step of member `m` has thrown. `state` is what the step has left of the member's state. */
export function violationOf(error: unknown, subject: Subject, m: number, state: unknown): Violation {
  const { protocol, module, names, config, mutatedInvariant } = subject
  if (error instanceof UncaughtException)
    return { property: UNCAUGHT_EXCEPTION, message: `${names[m]} throws ${thrown(error, module)}`, help: ENDS_PROCESS }
  const broken = (what: string, help: string): Violation => ({
    property: CONTRACT,
    message: `${activity.place()}: ${what}`,
    help,
  })
  if (error instanceof CheckError) return broken(error.message, error.help)
  // A built-in protocol relies on its invariants. Where a mutant has broken one, that says more than the error.
  if (mutatedInvariant !== null) {
    // The protocol's own errors are sentences. Those of JavaScript are about its variables.
    const sentence = error instanceof Error && error.name === 'Error' && error.message
    const reason =
      sentence || (state !== null && mutatedInvariant(config, state)) || 'it lacks data that the input refers to'
    return broken(`the member cannot go on: ${reason}`, 'the correct protocol never reaches this state')
  }
  const what = `the protocol threw ${thrown(error, module)}`
  if (runtimeOf(protocol) !== undefined) return broken(what, 'the program cannot be checked until this is corrected')
  return broken(what, protocol.opaque ? ENDS_PROCESS : 'any input can arrive in any state: handle it or ignore it')
}
