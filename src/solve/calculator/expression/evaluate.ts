import { expm1 } from '../../../base/numerics/index.js'
import { cycleUnavailability } from '../budgets/index.js'
import { childrenOf, type Expression, type FailoverExpression, type PartExpression } from './expression.js'
import { choice, copies, parallel, type Reliability, series } from './redundancy.js'
import { type Entangled, structureReliability } from './structure.js'

/** A failover that takes time needs the failure rate of its primary, which the expression does not determine. */
export class FrequencyUnknownError extends Error {
  override readonly name = 'FrequencyUnknownError'
  readonly failover: FailoverExpression

  constructor(failover: FailoverExpression) {
    super('the failure rate of the primary is unknown')
    this.failover = failover
  }
}

/** Assumptions for an evaluation: a value for every `?`, and a part that never fails. */
export interface Supposition {
  /** An unavailability, or a time in microseconds. */
  readonly unknown?: number
  readonly perfect?: Expression
}

/**
 * The steady state of an expression whose parts fail and are repaired independently. Expressions without shared parts
 * are solved by formulas, and those with shared parts by a decision diagram. All sums have positive terms, so that
 * small unavailabilities keep their digits.
 *
 * @throws AnalysisLimitError for a structure that is too large, FrequencyUnknownError for a failover that takes time
 */
export function evaluate(expression: Expression, supposition: Supposition = {}): Reliability {
  return new Evaluation(expression, supposition).reliability(expression)
}

const NEVER: Reliability = { unavailability: 0, frequency: 0 }

/** Caches results, because a named node may occur in several places. */
class Evaluation implements Entangled {
  readonly shared: ReadonlySet<Expression>
  private readonly supposition: Supposition
  private readonly values = new Map<Expression, Reliability>()
  private readonly entangled = new Map<Expression, boolean>()

  constructor(expression: Expression, supposition: Supposition) {
    this.shared = sharedIn(expression)
    this.supposition = supposition
  }

  reliability(node: Expression): Reliability {
    const known = this.values.get(node)
    if (known !== undefined) return known
    const value = this.isPerfect(node)
      ? NEVER
      : this.isEntangled(node)
        ? structureReliability(node, this)
        : this.closedForm(node)
    this.values.set(node, value)
    return value
  }

  isPerfect(node: Expression): boolean {
    return this.supposition.perfect === node
  }

  isEntangled(node: Expression): boolean {
    const known = this.entangled.get(node)
    if (known !== undefined) return known
    const found = childrenOf(node).some(child => this.shared.has(child) || this.isEntangled(child))
    this.entangled.set(node, found)
    return found
  }

  uncovered(node: FailoverExpression): number {
    const takes = this.takes(node)
    const primary = this.reliability(node.primary)
    if (takes === 0 || primary.unavailability === 0) return node.fails
    const frequency = this.failures(node)
    if (frequency === null) throw new FrequencyUnknownError(node)
    const switching = -expm1((-takes * frequency) / primary.unavailability)
    return node.fails + switching * (1 - node.fails)
  }

  private closedForm(node: Expression): Reliability {
    const values = childrenOf(node).map(child => this.reliability(child))
    switch (node.kind) {
      case 'part':
        return partReliability(node, this.supposition.unknown)
      case 'series':
        return series(values)
      case 'parallel':
        return parallel(values)
      case 'choice':
        return choice(node.k, values)
      case 'copies':
        return copies(node.k, node.n, values[0])
      case 'failover':
        return this.failover(node, values[0], values[1])
    }
  }

  /**
   * Primary and standby fail and are repaired independently, and the standby fails equally often while it waits. When
   * the primary fails, the failover itself fails with a given probability, and the service waits for the primary.
   * Otherwise the service is down during the failover, and after it whenever the standby is down. Returning to the
   * primary takes no time. By renewal reward U = Up (c + (1 − c) Us), with c as in `uncovered`; coverage as in
   * Bouricius, Carter and Schneider 1969.
   */
  private failover(node: FailoverExpression, primary: Reliability, standby: Reliability): Reliability {
    const c = this.uncovered(node)
    const unavailability = primary.unavailability * (c + (1 - c) * standby.unavailability)
    const failures = this.failures(node)
    if (failures === null || standby.frequency === null) return { unavailability, frequency: null }
    // A failover that takes time is an outage in itself. Another outage begins when the standby fails while it serves.
    const lost = this.takes(node) > 0 ? 1 : node.fails + (1 - node.fails) * standby.unavailability
    return {
      unavailability,
      frequency: failures * lost + standby.frequency * primary.unavailability * (1 - c),
    }
  }

  private takes(node: FailoverExpression): number {
    return node.takes ?? this.supposition.unknown ?? Number.NaN
  }

  private failures(node: FailoverExpression): number | null {
    return node.every === null ? this.reliability(node.primary).frequency : 1 / node.every
  }
}

function partReliability({ value }: PartExpression, unknown = Number.NaN): Reliability {
  if ('unavailability' in value) {
    const unavailability = value.unavailability ?? unknown
    return { unavailability, frequency: unavailability === 0 ? 0 : null }
  }
  const meanUp = value.meanUp ?? unknown
  const meanDown = value.meanDown ?? unknown
  return { unavailability: cycleUnavailability({ meanUp, meanDown }), frequency: 1 / (meanUp + meanDown) }
}

/** Named nodes that occur more than once, or within something that has copies. */
function sharedIn(expression: Expression): Set<Expression> {
  const mentions = new Map<Expression, number>()
  const visit = (node: Expression, times: number): void => {
    let inside = times
    if (node.name !== null) {
      const before = mentions.get(node) ?? 0
      mentions.set(node, before + times)
      if (before > 0) return
      inside = 1
    }
    for (const child of childrenOf(node)) visit(child, node.kind === 'copies' && node.n > 1 ? 2 : inside)
  }
  visit(expression, 1)
  return new Set([...mentions].filter(([, times]) => times > 1).map(([node]) => node))
}
