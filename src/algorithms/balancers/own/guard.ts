/** Keeps the code of a user's policy repeatable, and names the place of its errors. */
import { PolicyError, type PolicySource } from './contract.js'

function refuseRandom(): never {
  throw new Error('Math.random differs from run to run; use the `random` that `pick` is given')
}

function refuseClock(): never {
  throw new Error('the real clock differs from run to run; use the `now` that `pick` and `ended` are given')
}

/** Calls the function `name` of a policy without `Math.random` and the real clocks. */
export function callGuarded<T>(source: PolicySource, name: string, call: () => T): T {
  const random = Math.random
  const dateNow = Date.now
  const performanceNow = performance.now
  Math.random = refuseRandom
  Date.now = refuseClock
  performance.now = refuseClock
  try {
    return call()
  } catch (error) {
    throw moduleFailure(source, `\`${name}\` failed`, error)
  } finally {
    Math.random = random
    Date.now = dateNow
    performance.now = performanceNow
  }
}

/** What a module has thrown, with the line and column if the stack has them. */
export function moduleFailure({ file, url }: PolicySource, what: string, thrown: unknown): PolicyError {
  const { stack, message = thrown } = Object(thrown) as Partial<Error>
  const place = /^:\d+:\d+/.exec(`${stack}`.split(url)[1] ?? '')?.[0] ?? ''
  return new PolicyError(`${file}${place}: ${what}: ${String(message)}`)
}

const COPIED_CLASSES = ['Object', 'Array', 'Map', 'Set']

/** Names a part of a value that `structuredClone` would refuse, or copy without its methods; null if it has none. */
export function findUncopyable(root: unknown): string | null {
  const found = new Set([root])
  // The loop also visits the values that it adds.
  for (const value of found) {
    if (typeof value === 'function' || typeof value === 'symbol') return `a ${typeof value}`
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue
    const name: string = Object.getPrototypeOf(value)?.constructor?.name ?? 'Object'
    if (!COPIED_CLASSES.includes(name)) return `an instance of \`${name}\``
    for (const part of value instanceof Map || value instanceof Set ? value : Object.values(value)) found.add(part)
  }
  return null
}
