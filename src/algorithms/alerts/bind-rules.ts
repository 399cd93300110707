import { bindAggregate } from './aggregations.js'
import type { PromExpression, PromRule, Selector } from './expression.js'
import { type Binder, type BoundRange, bindCall } from './functions.js'
import { type Labels, matcherOf, NAME, withLabels, withoutName } from './labels.js'
import { bindBinary } from './operators.js'
import { LOOK_BACK, type Series } from './series.js'
import { type SteppedVector, steppedOf } from './stepped.js'
import { EvaluationFailure, relabelled, scalarOf, Unsupported, type Values, type Vector } from './vector.js'

/** An alerting rule whose selectors are matched with the series. */
export interface BoundAlert {
  /** The index of the rule in its list. */
  readonly index: number
  readonly rule: PromRule
  /** It is evaluated at the multiples of this time, from 0 on. */
  readonly interval: number
  /** An evaluation reads no sample that is older than this, also through recording rules. `for` is not included. */
  readonly lookBack: number
  /** The labels of every alert that the rule can raise, with `alertname`. If there are none, it never fires. */
  readonly instances: readonly Labels[]
  /** The indices of the given series that it reads, also through recording rules. */
  readonly reads: readonly number[]
  /** The text of each selector that matches no series and no recording rule, also in recording rules that it needs. */
  readonly unmatched: readonly string[]
  /** For each instance its value, or null if it has none. If Prometheus would fail the evaluation, the reason. */
  evaluate(time: number): Values | string
}

/** An alerting rule that cannot be evaluated. */
export interface LeftOutRule {
  /** True if it reads a series that is not simulated. */
  readonly lacksSeries?: boolean
  readonly index: number
  /** For example `it uses histogram_quantile`. It may contain names from the file. */
  readonly reason: string
}

export interface BoundRules {
  readonly alerts: readonly BoundAlert[]
  readonly leftOut: readonly LeftOutRule[]
}

/** What an expression reads. It grows while the expression is bound. */
interface Inputs {
  lookBack: number
  /** The most results of recording rules and subqueries that one evaluation needs, if none is cached. */
  steps: number
  readonly reads: Set<number>
  readonly unmatched: Set<string>
}

interface Recording {
  readonly results: SteppedVector
  readonly inputs: Inputs
}

interface Context {
  readonly rules: readonly PromRule[]
  readonly series: readonly Series[]
  readonly interval: number
  /** By index of the rule: its results, or why it has none. Null while it is being bound. */
  readonly recordings: Map<number, Recording | Unsupported | null>
  depth: number
}

/** Enough for 30 days of results a minute apart. */
const MOST_STEPS = 50_000
const LONGEST_CHAIN = 20

const noInputs = (): Inputs => ({ lookBack: 0, steps: 1, reads: new Set(), unmatched: new Set() })

/**
 * Matches the selectors of all alerts with a fixed list of series. Only recording rules that an alert needs are bound.
 * Rules that are due at the same time run in the order of the list, as in `promtool test rules`.
 */
export function bindRules(rules: readonly PromRule[], series: readonly Series[], interval: number): BoundRules {
  const context: Context = { rules, series, interval, recordings: new Map(), depth: 0 }
  const alerts: BoundAlert[] = []
  const leftOut: LeftOutRule[] = []
  for (const [index, rule] of rules.entries()) {
    if (rule.kind !== 'alert') continue
    const inputs = noInputs()
    const vector = bindRule(context, index, inputs)
    if (vector instanceof Unsupported) {
      leftOut.push({ index, reason: vector.message })
    } else {
      alerts.push({
        index,
        rule,
        interval: rule.interval ?? interval,
        lookBack: inputs.lookBack + rule.queryOffset,
        instances: vector.labels,
        reads: [...inputs.reads].sort((a, b) => a - b),
        unmatched: [...inputs.unmatched],
        evaluate(time) {
          try {
            return vector.at(time - rule.queryOffset)
          } catch (error) {
            if (error instanceof EvaluationFailure) return error.message
            throw error
          }
        },
      })
    }
  }
  return { alerts, leftOut }
}

function bindRule(context: Context, index: number, inputs: Inputs): Vector | Unsupported {
  const { kind, name, labels: own, expression } = context.rules[index]
  if (expression.kind === 'unsupported') return new Unsupported(expression.reason)
  try {
    const { labels, at } = binderOf(context, index, inputs).vector(expression)
    const added = { ...own, [kind === 'alert' ? 'alertname' : NAME]: name }
    return relabelled({ labels, at }, one => withLabels(withoutName(one), added))
  } catch (error) {
    if (error instanceof Unsupported) return error
    throw error
  }
}

function recordingOf(context: Context, index: number): Recording {
  const { recordings, rules } = context
  const { name, interval, queryOffset } = rules[index]
  if (!recordings.has(index)) {
    if (context.depth >= LONGEST_CHAIN) throw new Unsupported(`it needs a chain of over ${LONGEST_CHAIN} rules`)
    recordings.set(index, null)
    const inputs = noInputs()
    context.depth++
    const vector = bindRule(context, index, inputs)
    context.depth--
    if (vector instanceof Unsupported) {
      recordings.set(index, new Unsupported(vector.message.replace(/^it /, () => `it needs ${name}, which `)))
    } else {
      recordings.set(index, {
        results: steppedOf(vector, interval ?? context.interval, queryOffset, 0),
        inputs,
      })
    }
  }
  const found = recordings.get(index)!
  if (found === null) throw new Unsupported('it depends on its own results')
  if (found instanceof Unsupported) throw found
  return found
}

/** Adds the inputs of results that are read over `range`, and up to `reach` before the evaluation. */
function addInputs(inputs: Inputs, inner: Inputs, reach: number, count: number): void {
  inputs.lookBack = Math.max(inputs.lookBack, reach + inner.lookBack)
  inputs.steps = Math.max(inputs.steps, Math.max(1, count) * inner.steps)
  if (inputs.steps > MOST_STEPS)
    throw new Unsupported(`it reads over ${MOST_STEPS} computed samples of a series at once`)
  for (const index of inner.reads) inputs.reads.add(index)
  for (const text of inner.unmatched) inputs.unmatched.add(text)
}

/** The given and the recorded series that a selector of a rule matches. `range` is 0 for an instant selector. */
function select(context: Context, reader: number, inputs: Inputs, selector: Selector, range: number): Series[] {
  const { matchers, offset, text } = selector
  if (matchers.some(({ label, value }) => label === NAME && /^ALERTS(_FOR_STATE)?$/.test(value)))
    throw new Unsupported('it reads the states of other alerts')
  const matches = matcherOf(matchers)
  const found: Series[] = []
  for (const [index, one] of context.series.entries()) {
    if (!matches(one.labels)) continue
    found.push(one)
    inputs.reads.add(index)
    inputs.lookBack = Math.max(inputs.lookBack, offset + (range || LOOK_BACK))
  }
  const matchesName = matcherOf(matchers.filter(({ label }) => label === NAME))
  let isExplained = false
  for (const [index, rule] of context.rules.entries()) {
    if (rule.kind !== 'record' || !matchesName({ [NAME]: rule.name })) continue
    if (!matcherOf(matchers.filter(({ label }) => Object.hasOwn(rule.labels, label)))(rule.labels)) continue
    const recording = recordingOf(context, index)
    const interval = rule.interval ?? context.interval
    // A later rule has not yet written its sample of the same moment.
    const delay = Math.max(0, rule.queryOffset - context.rules[reader].queryOffset - offset + Number(index > reader))
    const reach = offset + (range || Math.min(interval, LOOK_BACK))
    addInputs(inputs, recording.inputs, reach + delay, range / interval)
    for (const one of recording.results(reach, delay)) if (matches(one.labels)) found.push(one)
    isExplained ||= recording.inputs.unmatched.size > 0
  }
  if (found.length === 0 && !isExplained) inputs.unmatched.add(text)
  return found
}

function binderOf(context: Context, rule: number, inputs: Inputs): Binder {
  const binder: Binder = { vector, range }
  return binder

  function vector(expression: PromExpression): Vector {
    switch (expression.kind) {
      case 'number': {
        const value = Number(expression.text)
        return scalarOf(() => value)
      }
      case 'selector':
        return instantOf(select(context, rule, inputs, expression, 0), expression.offset)
      case 'binary':
        return bindBinary(expression, vector(expression.left), vector(expression.right))
      case 'aggregate':
        return bindAggregate(expression, vector(expression.of), expression.parameter && vector(expression.parameter))
      case 'call':
        return bindCall(expression, binder)
      default:
        throw new TypeError(`a ${expression.kind} is no instant vector`)
    }
  }

  function range(expression: PromExpression): BoundRange {
    if (expression.kind === 'range') {
      const { of, range } = expression
      return { series: select(context, rule, inputs, of, range), range, offset: of.offset }
    }
    if (expression.kind !== 'subquery') throw new TypeError(`a ${expression.kind} is no range vector`)
    const { of, range, offset } = expression
    const step = expression.step ?? context.interval
    const inner = noInputs()
    const results = steppedOf(binderOf(context, rule, inner).vector(of), step, 0, -Infinity)
    addInputs(inputs, inner, offset + range, range / step)
    return { series: results(range, 0), range, offset }
  }
}

function instantOf(series: readonly Series[], offset: number): Vector {
  return {
    labels: series.map(({ labels }) => labels),
    at: time =>
      series.map(one => {
        const sample = one.latest(time - offset)
        return sample === null || sample.time <= time - offset - LOOK_BACK ? null : sample.value
      }),
  }
}
