import { CheckError, UncaughtException } from '../../../check/protocols/index.js'

// An error that ends a step is a bug of the program, and gives a counterexample. Only errors that are marked here say
// that the program cannot be checked: its binding is wrong, a file cannot be loaded, or it needs what is not simulated.

const setUpErrors = new WeakSet<object>()
/** By error: the calls that began the failed work. The stack of the error itself has only the simulated Node. */
const callersOf = new WeakMap<object, readonly Error[]>()

export function setUpError<T extends object>(error: T): T {
  setUpErrors.add(error)
  return error
}

/** `caller` was made during the call of the program that has now ended with `error`. */
export function noteCaller(error: unknown, caller: Error): void {
  if (typeof error === 'object' && error !== null) callersOf.set(error, [...(callersOf.get(error) ?? []), caller])
}

/** What a step throws for a value that the program has thrown and not caught. */
export function uncaughtError(thrown: unknown): unknown {
  if (thrown instanceof CheckError || thrown instanceof UncaughtException || setUpErrors.has(thrown as object))
    return thrown
  const { name = 'Error', message = textOf(thrown), stack = '' } = Object(thrown)
  const callers = callersOf.get(thrown as object) ?? []
  const stacks = [stack, ...callers.map(caller => caller.stack)]
  return Object.assign(new UncaughtException(message), { name, stack: stacks.join('\n') })
}

function textOf(value: unknown): string {
  try {
    return typeof value === 'object' ? JSON.stringify(value) : String(value)
  } catch {
    return 'an object that is not an error'
  }
}
