/** The keys for the people who repair, and for spare parts. */
import { say } from '../../base/diagnostics/index.js'
import { mapOf } from '../shape/collection.js'
import { orNever, time } from '../shape/distribution.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import { reference } from '../shape/reference.js'
import { type KeyRule, needs } from '../shape/rule.js'
import { count } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { hours } from './calendar.js'

const MOST = 100_000

const needsHours: KeyRule = {
  ...needs('off-hours', ['hours']),
  check(present, _tree, reading) {
    const entry = present.get('off-hours')
    if (entry === undefined || present.has('hours')) return
    report(reading, 'S102', entry.keyPlace, say`${'off-hours'} needs ${'hours'}${inWhere(reading)}`, {
      help: [
        say`add the working hours, such as ${'hours: Mon-Fri 09:00-18:00'}; ${'response'} alone holds at any time`,
      ],
    })
  },
}

export const crews = mapOf(
  'crew',
  object(
    {
      count: preset(count(1, MOST), 1, 'number of repairs that it can do at the same time', {
        misspellings: ['size', 'people', 'members', 'technicians', 'repairers', 'number'],
      }),
      hours: maybe(located(hours), 'it begins a job only on these days and at these times; always by default', {
        misspellings: ['shift', 'shifts', 'schedule', 'working-hours', 'office-hours', 'business-hours'],
      }),
      response: preset(time, '0s', 'time from taking a job until work begins, such as waking up or travel', {
        misspellings: ['response-time', 'travel', 'delay', 'arrival', 'mtta'],
      }),
      'off-hours': maybe(time, 'outside its `hours` it is on call, with this response in place of `response`', {
        misspellings: ['after-hours', 'out-of-hours', 'on-call', 'night', 'nights'],
      }),
    },
    [needsHours],
  ),
)

/** The key `crew` of anything that a crew can work on. */
export const crewKey = (about: string) =>
  maybe(reference('the name of a crew, or `none`'), about, {
    misspellings: ['crews', 'team', 'technician', 'repairer', 'repairers', 'repaired-by', 'on-call'],
  })

export const sparesKey = maybe(
  located(
    object({
      count: required(count(0, MOST), 'number of spares while none is on order', {
        misspellings: ['stock', 'size', 'number'],
      }),
      restock: required(orNever(time), 'time from the failure, which orders a spare, to its delivery, or `never`', {
        misspellings: ['lead-time', 'delivery', 'reorder', 'resupply', 'replenish'],
      }),
    }),
  ),
  'spare parts that these nodes share; the repair of each crash takes one',
  { misspellings: ['spare', 'spare-parts', 'stock', 'inventory'] },
)
