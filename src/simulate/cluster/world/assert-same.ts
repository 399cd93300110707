/**
 * Checks that a value of the state equals the value that it must have.
 *
 * @throws Error when the values differ
 */
export function assertSame(what: string, is: unknown, shouldBe: unknown): void {
  if (is !== shouldBe) throw new Error(`${what} is ${is}, but must be ${shouldBe}`)
}
