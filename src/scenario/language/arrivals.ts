import { FORMATS } from '../../base/csv/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import { HOUR } from '../../base/units/index.js'
import type { Arrivals, RatePiece } from '../scenario.js'
import { byForm, isMapTree, isScalarTree, listOf, refine } from '../shape/collection.js'
import { csvFormat } from '../shape/csv.js'
import { type NamedClasses, readArrivals } from '../shape/csv-arrivals.js'
import { time } from '../shape/distribution.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import { choice, count, duration, numberBetween, positiveDuration, rate, text } from '../shape/scalar.js'
import type { Shape } from '../shape/shape.js'
import { tagged } from '../shape/tagged.js'
import { treeWith } from '../text/tree.js'
import { phases } from './phases.js'

/** A mean rate per second, and the arrival process if it is not Poisson at that rate. */
export interface ArrivalBody {
  readonly rate: number
  readonly arrivals: Arrivals | null
  /** The class of each line of a file, by name. */
  readonly named?: NamedClasses
}

const unit = choice(['us', 'ms', 's', 'm', 'h', 'd', 'w', 'y'])
const most = 1_000_000

/** A list with a number for each hour of a day, or each day of a week. */
const factors = (many: number): Shape<readonly number[]> => ({
  ...listOfFactors(many),
  schema: schemas => ({ ...listOf(numberBetween(0, most)).schema(schemas), minItems: many, maxItems: many }),
})

const listOfFactors = (many: number): Shape<readonly number[]> =>
  refine(
    listOf(numberBetween(0, most)),
    list => list,
    (list, tree, reading) => {
      if (list.length !== many) {
        report(
          reading,
          'S107',
          tree.place,
          say`the list must have ${many} numbers, not ${list.length}${inWhere(reading)}`,
        )
      } else if (list.every(factor => factor === 0)) {
        report(
          reading,
          'S107',
          tree.place,
          say`${words('the rate must be above zero at some time')}${inWhere(reading)}`,
        )
      }
    },
  )

const hours = factors(24)

/** A profile with steps of an hour in proportion to these numbers, and with the given mean. */
function profileOf(mean: number, steps: readonly number[]): ArrivalBody {
  const sum = steps.reduce((all, step) => all + step, 0)
  const pieces = steps.map((step, i): RatePiece => {
    const of = sum > 0 ? (mean * steps.length * step) / sum : mean
    return { at: i * HOUR, rate: of, end: of }
  })
  return { rate: mean, arrivals: { kind: 'profile', pieces, period: steps.length * HOUR } }
}

const daily = refine(
  object({
    mean: required(rate, 'mean rate over a day'),
    hours: required(hours, 'relative rate of each hour, as 24 numbers; the run begins at midnight'),
  }),
  ({ mean, hours: steps }) => profileOf(mean, steps),
)

const weekly = refine(
  object({
    mean: required(rate, 'mean rate over a week'),
    days: required(factors(7), 'relative rate of each day, as 7 numbers; the run begins with the first'),
    hours: maybe(hours, 'relative rate of each hour of a day; equal by default'),
  }),
  ({ mean, days, hours: steps }) => {
    const day = steps ?? new Array<number>(24).fill(1)
    return profileOf(
      mean,
      days.flatMap(factor => day.map(step => step * factor)),
    )
  },
)

const flash = refine(
  object({
    rate: required(rate, 'rate before and after'),
    peak: required(rate, 'rate at the peak'),
    at: required(duration, 'when it begins, from the start of measuring'),
    rise: preset(duration, '0s', 'from its beginning to its peak, in a straight line'),
    for: required(positiveDuration, 'how long it stays at its peak'),
    fall: preset(duration, '0s', 'from its peak back, in a straight line'),
  }),
  ({ rate: usual, peak, at, rise, for: hold, fall }): ArrivalBody => {
    const all: RatePiece[] = [
      { at: 0, rate: usual, end: usual },
      { at, rate: usual, end: peak },
      { at: at + rise, rate: peak, end: peak },
      { at: at + rise + hold, rate: peak, end: usual },
      { at: at + rise + hold + fall, rate: usual, end: usual },
    ]
    // A piece of zero length is left out, because the next piece begins at the same time.
    const pieces = all.filter((piece, i) => i === all.length - 1 || all[i + 1].at > piece.at)
    return { rate: usual, arrivals: { kind: 'profile', pieces, period: 0 } }
  },
)

const replay: Shape<ArrivalBody> = refine(
  object({
    csv: required(text, 'a CSV file, relative to this file'),
    column: maybe(text, 'name of the column of times or dates, ascending; not needed when there is one'),
    unit: maybe(
      unit,
      'unit of the times; by default that in the name of the column, or else seconds. They count from the start of measuring, and dates from the first',
    ),
    work: maybe(text, 'name of a column with the work in each request'),
    'work-unit': maybe(unit, 'unit of the work; by default that in the name of the column, or else milliseconds'),
    key: maybe(text, 'name of a column with the key of each request; keys are numbered before they are hashed'),
    class: maybe(text, 'name of a column with the class of each request, one of the `classes` of the workload'),
    format: maybe(choice(FORMATS), csvFormat),
    every: maybe(positiveDuration, 'the file repeats after this time; unless given, it is played once'),
  }),
  (body, tree, reading) => {
    const read = readArrivals({ ...body, workUnit: body['work-unit'] }, tree, reading)
    const { times, work, keys, writtenKeys } = read ?? { times: [0], work: null, keys: null }
    // The file was refused already, so missing shares of its classes are not reported.
    const unread = { csv: body.csv, place: tree.place, names: [], lines: [] }
    const named = read === null && body.class !== null ? unread : (read?.named ?? null)
    const span = Math.max(1, body.every ?? times[times.length - 1])
    const every = body.every ?? 0
    if (every > 0 && every <= times[times.length - 1]) {
      report(
        reading,
        'S107',
        tree.place,
        say`${words('`every` must be longer than the time of the last request')}${inWhere(reading)}`,
      )
    }
    const rate = (times.length * 1e6) / span
    const arrivals: Arrivals = { kind: 'replay', times, work, keys, ...(writtenKeys && { writtenKeys }), every }
    return { rate, arrivals, ...(named !== null && { named }) }
  },
)

const clients = refine(
  object({
    count: required(count(1, 100_000), 'number of clients'),
    think: preset(time, { exponential: '1s' }, 'from an answer, or a failure, to the next request'),
  }),
  ({ count: many, think }): ArrivalBody => ({ rate: many, arrivals: { kind: 'clients', count: many, think } }),
)

const plainly =
  (arrivals: Arrivals | null) =>
  (of: number): ArrivalBody => ({ rate: of, arrivals })

const processes = tagged<ArrivalBody>('arrival process', {
  poisson: { shape: refine(rate, plainly(null)), about: 'independent requests at this mean rate' },
  regular: { shape: refine(rate, plainly({ kind: 'regular' })), about: 'requests at equal intervals' },
  mmpp: {
    shape: phases,
    about: 'bursts: independent requests at a rate that changes, with successive or random phases',
  },
  daily: { shape: daily, about: 'independent requests at a rate that depends on the hour' },
  weekly: { shape: weekly, about: 'independent requests at a rate that depends on the day and the hour' },
  flash: { shape: flash, about: 'a flash crowd: independent requests whose rate rises once' },
  replay: { shape: replay, about: 'requests at the times in a file' },
  clients: { shape: clients, about: 'a closed loop: clients wait for an answer, think, and send the next request' },
})

/** `200/s` is short for `{ poisson: 200/s }`. */
export const arrivals: Shape<ArrivalBody> = {
  ...byForm<ArrivalBody>([
    { when: isMapTree, shape: processes },
    { when: isScalarTree, shape: refine(rate, plainly(null)) },
  ]),
  complete: tree => (tree.kind === 'scalar' ? treeWith('poisson', tree) : processes.complete(tree)),
}
