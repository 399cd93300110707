import { expect, it } from 'vitest'
import { helpOf } from '../../../src/base/diagnostics/index.js'
import { MINUTE } from '../../../src/base/units/index.js'
import { listOf } from './support.js'

const minutes = (text: string): number[] => listOf(text).incidents.map(({ duration }) => duration / MINUTE)

it.each([
  ['Kind,Start,End / partial,2025-05-01 09:00,2025-05-01 09:10 / Total,2025-05-02 09:00,2025-05-02 09:20', [10, 20]],
  ['Level,Start,Minutes / High,2025-05-01 09:00,10 / Average,2025-05-02 09:00,20 / Total,,30', [10, 20]],
  ['Level,Start,Minutes / High,1746000000,10 / Average,1746090000,20 / Total,2,30', [10, 20]],
  ['Severity,Minutes / High,10 / Average,20 / Total,30', [10, 20]],
  ['Level,Start,End / High,0,600 / Average,1200,2400', [10, 20]],
  ['Level,Start,Minutes / High,2025-05-01 09:00,10 / High,2025-05-02 09:00,20 / Total,2 rows,30', [10, 20]],
  ['Start,Minutes / 2025-05-01 09:00,10 / 2025-05-02 09:00,20 / Total,30 / Average,15', [10, 20]],
])('tells incidents from totals in %j', (text, expected) => {
  expect(minutes(text)).toEqual(expected)
})

const TICKET = 'sys_created_on,opened_at,resolved_at / 2025-02-01 10:00,2025-01-03 10:00,2025-01-03 11:00'

it('starts a ticket of ServiceNow when it was opened', () => {
  expect(minutes(TICKET)).toEqual([60])
})

it('names the columns of a row that it refuses', () => {
  expect(helpOf(listOf(TICKET, { ignore: ['opened_at'] }))[0]).toContain(
    '`sys_created_on` as the start, `resolved_at` as the end',
  )
})
