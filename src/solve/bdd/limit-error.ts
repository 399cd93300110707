/** The limit that was exceeded: diagram nodes, steps of an algorithm, listed sets, or the depth or size of an input. */
export type AnalysisLimit = 'nodes' | 'steps' | 'sets' | 'depth' | 'size'

/**
 * An exact answer needs more than the caller allowed. The input is valid, and earlier results stay usable. Raise the
 * limit, order the variables differently, or request less.
 */
export class AnalysisLimitError extends Error {
  override readonly name = 'AnalysisLimitError'
  readonly limit: AnalysisLimit
  readonly allowed: number

  constructor(limit: AnalysisLimit, allowed: number, message: string) {
    super(message)
    this.limit = limit
    this.allowed = allowed
  }
}

export function tooManyNodes(allowed: number): AnalysisLimitError {
  return new AnalysisLimitError('nodes', allowed, `the diagram needs more than the ${allowed} nodes allowed`)
}
