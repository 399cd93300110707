/** The keys for the people who repair, and for spare parts. */
import { mapOf } from '../shape/collection.js'
import { time } from '../shape/law.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { count } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { hours } from './calendar.js'

const MOST = 100_000

export const crews = mapOf(
  'crew',
  object({
    count: preset(count(1, MOST), 1, 'number of repairs that it can do at the same time', {
      misspellings: ['size', 'people', 'members', 'technicians', 'repairers', 'number'],
    }),
    hours: maybe(located(hours), 'it begins a job only on these days and at these times; always by default', {
      misspellings: ['shift', 'shifts', 'schedule', 'working-hours', 'office-hours', 'business-hours'],
    }),
    response: preset(time, '0s', 'time from taking a job until work begins, such as waking up or travel', {
      misspellings: ['response-time', 'travel', 'delay', 'arrival', 'mtta'],
    }),
  }),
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
      restock: required(time, 'time from the failure, which orders a spare, to its delivery', {
        misspellings: ['lead-time', 'delivery', 'reorder', 'resupply', 'replenish'],
      }),
    }),
  ),
  'spare parts that these nodes share; the repair of each crash takes one',
  { misspellings: ['spare', 'spare-parts', 'stock', 'inventory'] },
)
