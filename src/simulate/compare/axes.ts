import type { ComparedAxis } from '../../results/index.js'
import {
  along,
  type MapEntry,
  type Patch,
  quantityOf,
  readAxis,
  readVariant,
  roundValues,
  shareOf,
  VARY,
  type VariedPath,
  withText,
} from '../../scenario/variants/index.js'
import { balancerAxes } from './balancer-axis.js'
import { CannotCompare, type ComparisonInput } from './request.js'

/** One `--vary`, or `--balancers`: a patch for each of its values. */
export interface VariantAxis extends ComparedAxis {
  readonly patches: readonly Patch[]
  /** Of a range: a round value near the middle between two of its numbers. */
  readonly between?: (low: number, high: number) => AxisValue
}

export interface AxisValue {
  readonly label: string
  readonly number: number
  readonly patch: Patch
}

export const readVaried = (input: ComparisonInput): VariedPath[][] =>
  (input.request.vary ?? []).map(text => input.read(VARY + text, readAxis))

export function axesOf(input: ComparisonInput): VariantAxis[] {
  const all = readVaried(input)
  const keys = all.flat().map(({ key }) => key)
  const twice = keys.find((key, i) => keys.indexOf(key) < i)
  if (twice !== undefined) throw new CannotCompare(`\`${twice}\` is varied twice`, 'list all its values in one --vary')
  const { points, scale } = input.request
  if ((points ?? scale) !== undefined && all.every(([{ range }]) => range === null))
    throw new CannotCompare('--points and --scale need a range', 'write one as in --vary nodes.web.mttr=5m..2h')
  const balancers = balancerAxes(input)
  const varied = all.map((together): VariantAxis => {
    const [{ key, range }] = together
    const values = range === null ? listed(together) : spaced(together, input)
    const distinct = new Set(values.map(({ texts }) => texts[0])).size === values.length
    const labels = values.map(({ texts }) => (distinct ? texts[0] : texts.join('/')))
    // Words and maps explain themselves. Numbers need their key.
    const bare = labels.every(label => /^([a-z][\w-]*$|\{)/i.test(label) && !/^(true|false|null)$/.test(label))
    const prefix = bare ? '' : `${shortened(key, keys)}=`
    const patches = values.map(({ changes }, i) => ({ name: prefix + labels[i], changes }))
    const numbers = range === null ? null : values.map(({ texts }) => quantityOf(texts[0])!.value)
    return {
      name: key,
      labels,
      numbers,
      unit: range?.low.unit ?? '',
      ...(range && { scale: scale ?? 'linear' }),
      patches,
      ...(range && distinct && { between: middleOf(together, input, prefix) }),
    }
  })
  return [...balancers, ...varied]
}

/** One value for each of the paths that vary together. */
interface Values {
  readonly texts: readonly string[]
  readonly changes: MapEntry[]
}

function listed(together: readonly VariedPath[]): Values[] {
  return together[0].values.map((_, i) => ({
    texts: together.map(({ values }) => values[i].text),
    changes: together.map(({ key, keyPlace, values }) => ({ key, keyPlace, value: values[i].tree })),
  }))
}

function spaced(together: readonly VariedPath[], input: ComparisonInput): Values[] {
  const { points, scale } = input.request
  const at = within(together, input)
  const range = together[0].range!
  const all = roundValues(range, points, scale).map(value => at(shareOf(range, value, scale)))
  return all.filter(({ texts }, i) => i === 0 || texts.join() !== all[i - 1].texts.join())
}

function middleOf(together: readonly VariedPath[], input: ComparisonInput, prefix: string): VariantAxis['between'] {
  const { scale } = input.request
  const range = together[0].range!
  const at = within(together, input)
  return (low, high) => {
    const part = { low: { ...range.low, value: low }, high: { ...range.high, value: high } }
    const { texts, changes } = at(shareOf(range, roundValues(part, 3, scale)[1], scale))
    return { label: texts[0], number: quantityOf(texts[0])!.value, patch: { name: prefix + texts[0], changes } }
  }
}

/** Returns the values at a share of their ranges. */
export function within(together: readonly VariedPath[], input: ComparisonInput): (share: number) => Values {
  const { scale } = input.request
  if (scale === 'log' && together.some(({ range }) => range?.low.value === 0))
    throw new CannotCompare('a range with --scale log must begin above zero')
  const writers = together.map(varied => {
    const range = varied.range!
    const round = range.low.unit === '' && mustBeWhole(varied, input) ? Math.round : (value: number) => value
    return (share: number): string => range.low.write(round(along(range, share, scale)))
  })
  return share => {
    const texts = writers.map(write => write(share))
    return { texts, changes: together.map((varied, i) => changeTo(varied, texts[i])) }
  }
}

const changeTo = ({ key, keyPlace, values }: VariedPath, text: string): MapEntry => ({
  key,
  keyPlace,
  value: withText(values[0].tree, text),
})

/** `count=1..4` takes whole numbers and `speed=1..4` does not. Only the language knows that, so a fraction is tried. */
function mustBeWhole(varied: VariedPath, { files }: ComparisonInput): boolean {
  const { low, high } = varied.range!
  if (!Number.isInteger(low.value) || !Number.isInteger(high.value)) return false
  return readVariant(files[0].original, { name: '', changes: [changeTo(varied, `${low.value}.5`)] }, []) === null
}

/** The shortest end of a path that no other path has. */
function shortened(key: string, all: readonly string[]): string {
  // The keys of Kafka contain dots.
  const ends = key.split(/(?<!\.kafka\..*)\./).map((_, i, steps) => steps.slice(-i - 1).join('.'))
  return ends.find(end => !all.some(other => other !== key && `.${other}`.endsWith(`.${end}`))) ?? key
}
