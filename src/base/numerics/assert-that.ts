/** States a precondition of a formula. A verdict must not rest on a figure that was computed without it. */
export function assertThat(holds: boolean, expected: string): asserts holds {
  if (!holds) throw new Error(`a formula expected ${expected}`)
}
