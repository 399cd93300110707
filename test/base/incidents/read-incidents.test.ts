import { describe, expect, it } from 'vitest'
import { helpOf, messageOf, plain } from '../../../src/base/diagnostics/index.js'
import { readIncidents } from '../../../src/base/incidents/index.js'
import { dateOfDay, dayNumber, MINUTE } from '../../../src/base/units/index.js'

const TEN = Date.UTC(2025, 0, 13, 10) / 1000

/** Each incident as minutes after 2025-01-13 10:00 UTC, and minutes long. */
function read(text, options = {}) {
  const list = readIncidents(text, 'a', options)
  if ('code' in list) {
    const remedies = (list.remedies ?? []).map(({ flags, when = [] }) => `${plain(when)} ${json(flags)}`)
    return [list.code, messageOf(list), ...helpOf(list), ...remedies].join('\n')
  }
  return list.incidents.map(({ start, duration, open }) => [
    start / MINUTE - TEN / 60,
    open ? 'open' : duration / MINUTE,
  ])
}

const A = '2025-01-13 10:00:00'
const B = '2025-01-13 10:42:00'
const C = '2025-01-13 12:00:00'
const [a, b, c] = [A, B, C].map(time => `${time.replace(' ', 'T')}Z`)
const json = JSON.stringify

describe('an incident from 10:00 to 10:42', () => {
  it.each(
    Object.entries({
      PagerDuty: `id,service_name,created_on,resolved_on,seconds_to_first_ack,seconds_to_resolve,auto_resolved\nP1,db,2025-01-13T02:00:00-08:00,2025-01-13T02:42:00-08:00,60,2520,0`,
      'PagerDuty without ends': `id,created_on,seconds_to_first_ack,seconds_to_resolve,auto_resolved\nP1,${a},60,2520,false`,
      'a zone in the header': 'Created At (UTC+1),TTA (in seconds),TTR (in seconds)\n2025-01-13 11:00,5,2520',
      Opsgenie: `TinyId,Status,CreatedAt,AckTime,CloseTime\n1,closed,${TEN}000,1000,2520000`,
      'Opsgenie with dates': `TinyId,Status,CreatedAt,CreatedAtDate,UpdatedAt,CloseTime\n1,closed,${TEN}000,2025/01/13 10:00:00,${TEN + 9000}000,2520000`,
      Jira: 'Issue Type,Resolution,Updated,Created,Resolved,Due Date,Custom field (Start date),Labels,Labels\nIncident,Done,14/Jan/25 9:00 AM,13/Jan/25 10:00 AM,13/Jan/25 10:42 AM,,,a,b\nTask,Done,,13/Jan/25 1:00 PM,,,,,',
      'an audit log of ServiceNow':
        'number,incident_state,opened_by,opened_at,sys_created_at,sys_updated_at,resolved_at,closed_at\nINC1,New,x,13/1/2025 10:00,13/1/2025 10:03,13/1/2025 10:03,13/1/2025 10:42,20/1/2025 12:00\nINC1,Closed,x,13/1/2025 10:00,13/1/2025 10:03,20/1/2025 12:00,13/1/2025 10:42,20/1/2025 12:00',
      'the time of impact before that of the ticket': `Reference,Created at,Impact started at,Resolved at,Closed at\nINC-1,2025-01-13 10:05,${A},${B},${C}`,
      Zabbix: `"Severity","Time","Recovery time","Status","Host","Problem","Duration","Ack"\n"High","2025-01-13 10:00:00 AM","2025-01-13 10:42:00 AM","RESOLVED","a","ping","42m","No"`,
      UptimeRobot: `Event,Monitor,Date-Time,Reason,Duration,Duration (in mins.)\nUp,shop,${B},OK,"1 hrs, 18 mins",78\nDown,shop,${A},Timeout,"0 hrs, 42 mins",42\nStarted,shop,2025-01-01 00:00:00,Started,"0 hrs, 0 mins",0`,
      'Uptime Kuma': `id,important,monitor_id,status,msg,time,ping,duration,down_count\n1,1,1,0,timeout,${A}.000,,60,0\n2,0,1,0,timeout,2025-01-13 10:01:00.000,,60,0\n3,1,1,1,OK,${B}.000,12,60,0`,
      'states with ends': `Status,From,To\nup,2025-01-13 09:00,${A}\ndown,${A},${B}\nup,${B},${C}`,
      'checks with their own durations': `timestamp,success,duration_ms\n${A},false,5000\n${B},true,80\n${C},true,75`,
      'codes of HTTP': `time,status_code\n${A},503\n${B},200`,
      'a log without a header': `${A},down\n${B},up`,
      'a plain log': `[${A}] web-1 is DOWN (timeout)\nrotated\n[${B}] web-1 is UP\n[${C}] web-2 is UP`,
      'a log of prose':
        'Mon Jan 13 10:00:00 UTC 2025: Internet connection is down\nMon Jan 13 10:42:00 UTC 2025: Internet is back up',
      'a column for each thing': `Time,web-1,web-2\n${TEN}000,0,1\n${TEN + 2520}000,1,1`,
      Nagios: `[${TEN - 60}] SERVICE ALERT: a;http;CRITICAL;SOFT;1;x\n[${TEN}] SERVICE ALERT: a;http;CRITICAL;HARD;2;x\n[${TEN + 60}] SERVICE ALERT: b;http;OK;HARD;1;x\n[${TEN + 2520}] SERVICE ALERT: a;http;OK;HARD;1;x`,
      'a date and two times': 'Outages 2025,,\n\nDate,Start,End\n01/13/2025,10:00 AM,10:42 AM\nTotal,,0:42',
      'two dates and two times':
        'Date Event Began,Time Event Began,Date of Restoration,Time of Restoration\n1/13/2025,10:00,1/13/2025,10:42',
      'an end whose date is left out': 'Start date,Start time,End date,End time\n2025-01-13,10:00,,10:42',
      'a date, a time and a duration': 'Date,Time,Downtime (h:mm)\n"Jan 13, 2025",10:00,0:42',
      'times down and up': 'Day,Time down,Time up\n2025-01-13,10:00,10:42',
      German: 'Datum;Von;Bis;Dauer (Std);Ursache\n13.01.2025;10:00;10:42;0,7;Strom',
      'decimal commas': `Beginn;Dauer (Std)\n${A};0,7`,
      'a table of Markdown': `| Start | End |\n|---|---|\n| ${A} | ${B} |`,
      'dates of a spreadsheet': 'Start date,End date\n45670.416666667,45670.445833333',
      'whole hours': 'Date,Start,End\n2025-01-13,10am,10:42am',
      'a total beside times of day': 'Date,Outage Time,Restored Time,Total Down Time\n13-Jan-25,10:00,10:42,0:42',
      'on and off': `entity_id,state,last_changed\na,off,${a}\na,on,${b}`,
      'a log in seconds': `seconds,state\n${TEN},down\n${TEN + 2520},up`,
      'compact dates': 'start,end\n20250113100000,20250113104200',
      'named zones': 'start,end\n"January 13th, 2025 at 2:00 AM PST",2025-01-13 11:42 CET',
      'minutes since 1970': `node,start_utc_minute,down_min\n3,${TEN / 60},42`,
      'the JSON of Statuspage': json({
        page: { id: 'p' },
        incidents: [
          {
            name: 'x',
            status: 'resolved',
            created_at: c,
            started_at: a,
            monitoring_at: null,
            resolved_at: b,
            updated_at: c,
            incident_updates: [{ created_at: c }],
            components: [{ name: 'API' }],
          },
        ],
      }),
      'the JSON of PagerDuty': json({
        incidents: [{ created_at: a, status: 'resolved', last_status_change_at: b, service: { summary: 'db' } }],
      }),
      'the JSON of Jira': json({
        issues: [
          {
            key: 'A-1',
            fields: {
              summary: 'x',
              created: '2025-01-13T11:00:00.000+0100',
              resolutiondate: '2025-01-13T11:42:00.000+0100',
            },
          },
        ],
      }),
      'the JSON of incident.io': json({
        incidents: [
          {
            created_at: c,
            incident_timestamp_values: [
              ['Impact started', a],
              ['Resolved at', b],
            ].map(([name, value]) => ({ incident_timestamp: { name }, value: { value } })),
          },
        ],
      }),
      'the JSON of Pingdom': json({
        summary: {
          states: [
            { status: 'down', timefrom: TEN, timeto: TEN + 2520 },
            { status: 'up', timefrom: TEN + 2520, timeto: TEN + 9000 },
          ],
        },
      }),
      'the JSON of UptimeRobot': json({
        monitors: [
          {
            friendly_name: 'a',
            logs: [
              { type: 2, datetime: TEN + 2520, duration: 600 },
              { type: 1, datetime: TEN, duration: 2520 },
            ],
          },
        ],
      }),
      'the JSON of Uptime Kuma': json({
        heartbeatList: {
          7: [
            { status: 0, time: A, msg: 'timeout', ping: null },
            { status: 1, time: B, msg: 'OK', ping: 12 },
          ],
        },
      }),
      'lines of JSON': `${json({ time: a, up: false })}\n${json({ time: b, up: true })}\n`,
    }),
  )('is read from %s', (_, text) => {
    expect(read(text)).toEqual([[0, 42]])
  })
})

describe('an incident', () => {
  it.each([
    `start,end\n${A},`,
    `start,end\n${A},ongoing`,
    `start,end\n${TEN},0`,
    `Time,Recovery time,Status,Duration\n${A},,PROBLEM,5m`,
    `TinyId,Status,CreatedAt,CloseTime\n1,open,${TEN}000,`,
    `created_at,last_status_change_at,status\n${a},${b},acknowledged`,
    `time,state\n2025-01-13 09:00,up\n${A},down`,
  ])('is open in %j', text => {
    expect(read(text)).toEqual([[0, 'open']])
  })

  it('is open if it is the latest and has no duration, or if its duration says so', () => {
    expect(read(`start,minutes\n${A},ongoing\n${B},5\n${C},`).map(([, length]) => length)).toEqual(['open', 5, 'open'])
  })

  it('takes `Down time` as its length if nothing else gives one', () => {
    expect(read('Date,Down time\n2025-01-13,0:42:00')).toEqual([[-600, 42]])
  })

  it('ends on the next day if its end is only an earlier time of day', () => {
    expect(read('Date,Start,End\n2025-01-13,23:50,00:10')).toEqual([[830, 20]])
  })

  it('ends when it was closed if it was never resolved', () => {
    expect(read(`opened,resolved,closed\n${A},${B},${C}\n${B},,${C}`)).toEqual([
      [0, 42],
      [42, 78],
    ])
  })

  it('has its day and month decided by any start or end', () => {
    expect(read('start,end\n12/01/2025 10:00,13/01/2025 10:00')).toEqual([[-1440, 1440]])
  })
})

describe('a file without an answer', () => {
  const range = values => json({ status: 'success', data: { resultType: 'matrix', result: [{ metric: {}, values }] } })

  it.each([
    [
      'start,end\n01/02/2025 10:00,01/02/2025 10:42',
      /S139\n.*\nif it means 2025-02-01 10:00 {"dateOrder":"dmy"}/,
      { dateOrder: 'm/d/y' },
    ],
    [`start,duration\n${A},42`, /S140\n.*has no unit/, { unit: MINUTE }],
    [`start,duration\n${A},0:42`, /42s {"unit":"m:ss"}/, { unit: 'h:mm' }],
    [`start,seconds\n${A},2.520`, /42m {"decimal":"comma"}/, { decimal: 'decimal-comma' }],
    [`start,end\n${A},${B}\n${B},${A}`, /S138\nrow 3 of `a` ends at .* before its start/, { skipInvalid: true }],
    [`start,end\n${A},${B}\n${B},Unknown`, /row 3 of `a` has the end `Unknown`/, { skipInvalid: true }],
    [`start,end,status\n${A},${B},closed\n${B},,closed`, /is `closed`, but has no end/, { skipInvalid: true }],
    [`start,minutes\n${A},42\n${B},-3`, /has the duration `-3`/, { skipInvalid: true }],
    [`start,minutes\n${A},\n${B},3`, /row 2 of `a` has no duration/, { skipInvalid: true }],
    ['start,end\n45670.4,45670.5', /may be dates of a spreadsheet/, { timeUnit: 'spreadsheet' }],
    [`start,end\n${A} CST,${B} CST`, /`CST`.*several meanings/, { zone: { name: 'x', offsetAt: () => 0 } }],
    [`clock,value\n${TEN},1\n${TEN + 60},0`, /either may mean down/, { down: ['1'] }],
    [`alku,loppu\n${A},${B}`, /`loppu` does not say that an outage ends/, { endColumn: 'loppu' }],
    [`${TEN},${TEN + 2520}`, /`1` as the start, `2` as the end/, { endColumn: '2' }],
    [`created,updated\n${A},${B}`, /no end, duration or state/, { endColumn: 'updated' }],
    ['start,end\n2025-01-13,2025-01-14', /without a time of day/, { endColumn: 'end' }],
    [
      range([
        [TEN, '2'],
        [TEN + 60, '3'],
      ]),
      /S142\n.*has the value `2`/,
      { down: ['2'] },
    ],
  ])('names the option that decides: %j', (text, reason, options) => {
    expect(read(text)).toMatch(reason)
    expect(read(text, options)).toHaveLength(1)
  })

  it.each([
    ['', /has no values/],
    ['Start,End\nJan 3 10:00,Jan 3 10:42', /`Start` of `a` has cells such as `Jan 3 10:00`/],
    [`start,end\n${A},${B}\n${A},2025-02-30 10:00:00`, /has the end `2025-02-30 10:00:00`/],
    ['hello', /not a table/],
    ['<!DOCTYPE html><html>', /a web page/],
    ['{"incidents": [', /not valid JSON/],
    ['{"error":{"message":"Unauthorized"}}', /it says `Unauthorized`/],
    ['Start,End\n10:00,10:42', /no column has their dates/],
    [`time,state\n${A},down\n${B},down`, /no row .* says up/],
    ['Month,Uptime,Downtime (min)\n2025-01,99.9%,44', /S141\n.*is a summary[\s\S]*`2025-01`: 99.9%/],
    ['Date,Incidents,Downtime (min)\n2025-01-01,3,44', /is a summary/],
    [
      'HOST_NAME, TOTAL_TIME_UP, PERCENT_TOTAL_TIME_UP, TOTAL_TIME_DOWN\n"a", 90, 90.000%, 10',
      /report of Nagios[\s\S]*`a`: 90.000%; up 90s, down 10s/,
    ],
    [json({ status: 'error', errorType: 'bad_data', error: 'invalid step' }), /`bad_data`\n`invalid step`/],
    [json({ data: { resultType: 'matrix', result: [] } }), /found no series/],
    [json({ data: { resultType: 'vector', result: [{ metric: {}, value: [TEN, '1'] }] } }), /one instant/],
    [range([[TEN, '1']]), /step is unknown/],
  ])('gets the reason: %j', (text, reason) => {
    expect(read(text)).toMatch(reason)
  })
})

it('dateOfDay undoes dayNumber', () => {
  const days = Array.from({ length: 2000 }, (_, i) => 37 * i - 1000)
  expect(days.map(day => dayNumber(dateOfDay(day)))).toEqual(days)
  expect(dateOfDay(Date.UTC(2024, 1, 29) / 86_400_000)).toEqual({ year: 2024, month: 2, day: 29 })
})
