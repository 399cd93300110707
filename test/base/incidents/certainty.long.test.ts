import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { DAY, MINUTE } from '../../../src/base/units/index.js'
import { fake } from '../../app/cli/fake-environment.js'

const at = (minutes: string): string => new Date(Date.UTC(2025, 2, 3) + Number(minutes) * 60_000).toISOString()

/** Runs a form of `calc` on lines that are separated by ` / `, in which `@30` is a time 30 minutes after the first. */
async function calc(text: string, flags = '', form = 'history') {
  const on = fake({ files: { a: text.replaceAll(' / ', '\n').replace(/@(\d+)/g, (_, minutes) => at(minutes)) } })
  const args = ['calc', form, 'a', '--format', 'json', ...flags.split(' ').filter(Boolean)]
  const code = await main(args, on.environment)
  return { code, err: on.err().replace(/\s+/g, ' '), answer: code === 0 ? JSON.parse(on.out()) : null }
}

async function minutesDown(text: string, flags = ''): Promise<number | string> {
  const { answer, err } = await calc(text, flags)
  return answer === null ? err : answer.downtime / MINUTE
}

async function expectRefusal(text: string, reason: string, flags = ''): Promise<void> {
  const { code, err } = await calc(text, flags)
  expect([code, err]).toEqual([2, expect.stringContaining(reason)])
  expect(err).not.toMatch(/\d%|gives \d/)
}

const MARCH = '--from 2025-03 --to 2025-04'

describe('the columns of a list', () => {
  it.each([
    'Outage Start (Local Time),Outage End (Local Time) / @0,@30',
    'window_start,window_end,created / @0,@30,@5',
    'went_down,came_back / @0,@30',
    'Störungsbeginn;Störungsende / @0;@30',
    'start,resolved,review_closed / @0,@30,@900',
    'päivä,Minutes of downtime / @0,30',
    'date,duration_seconds,duration_minutes / @0,1800,30',
  ])('are certain in %j', async text => {
    expect(await minutesDown(text)).toBe(30)
  })

  it.each([
    ['api_start,api_end,web_start / @0,@30,@5', 'may be the start', '--start-column api_start'],
    ['time,valid_until,over / @0,@900,@30', 'that an outage ends', '--end-column over'],
    ['start,resolved,review_closed / @0,@30,@900 / @50,,@999', '`review_closed`', '--ignore review_closed --skip-open'],
    ['day,had_downtime,lost / @0,1,30', 'how long an outage lasts', '--duration-column lost --unit m'],
    ['day,outage,lost / @0,2,30', 'how long an outage lasts', '--duration-column lost --unit m'],
    ['day,downtime,lost / @0,1,30', 'like a flag', '--duration-column lost --unit m'],
    ['day,hours,minutes / @0,8,30', 'may be the duration', '--duration-column minutes'],
    ['name,time,downtime_minutes / a,310,30', 'no dates', '--time-unit h'],
    ['time,light,duration_ms / @0,red,5000 / @30,green,70', 'as checks', '--state-column light --down red'],
  ])('are a guess in %j, until options name them', async (text, reason, flags) => {
    await expectRefusal(text, reason)
    expect(await minutesDown(text, flags)).toBeCloseTo(30, 0)
  })

  it('are shown with the first three rows if they are a guess, also with a unit', async () => {
    const { err } = await calc(
      'day,had_downtime / 2025-03-01,0 / 2025-03-02,1 / 2025-03-03,0 / 2025-03-04,1',
      '--unit m',
    )
    expect(err).toContain('`day` as the start, `had_downtime` as the duration')
    expect(err).toMatch(/row 4: start `2025-03-03`, duration `0` = help: its columns.*--duration-column/)
  })
})

describe('the states of a log', () => {
  it.each([
    ['time,status / @0,1 / @500,0 / @530,1 / @3000,1', 30],
    ['time,status / @0,1 / @5,1 / @10,0 / @15,2 / @20,1 / @25,3 / @30,1', 5],
    ['time,status / @0,1 / @5,1 / @10,1 / @15,1', 0],
    ['time,status / @0,OK / @500,OK / @530,OK', 0],
    ['time,url,status / @0,a,up / @1,b,up / @60,a,up / @61,b,degraded / @120,a,up / @121,b,up', 0],
    ['time,status,previous_status,note / @0,up,down,a / @500,down,up,b / @530,up,down,c', 30],
    ['time,status / @0,down / @30,resolved', 30],
  ])('are certain in %j', async (text, minutes) => {
    expect(await minutesDown(text)).toBe(minutes)
  })

  it.each([
    ['time,status / @0,1 / @900,3 / @5000,2', 'may be severities'],
    ['time,status / @0,1 / @900,2 / @5000,1 / @5100,4', 'may be severities'],
    ['time,status / @0,0 / @5,0 / @10,1 / @15,0 / @20,0', 'may be severities'],
    ['time,title,status / @0,a,1 / @900,b,0 / @950,c,1 / @9000,d,1', 'may be severities'],
    ['time,title,status / @0,a,1 / @1440,b,1 / @2880,c,1 / @4320,d,1', 'may be severities'],
    ['day,had_a,had_b / @0,0,0 / @1440,1,0 / @2880,0,0 / @4320,0,0', 'may be severities'],
    ['time,status / @0,degraded / @900,resolved', '`degraded` in `status` may be up or down'],
    ['time,level / @0,warning / @900,critical / @5000,major / @6000,warning', '`warning` in `level`'],
    ['time,informed / @0,ok / @900,ok', 'nothing says that `informed` has states'],
    ['time,old_state,new_state / @0,down,up / @500,up,down / @530,down,up', '`new_state` says down'],
    ['time,title,status / @0,a,operational / @900,b,operational', 'differ in `title`'],
    ['time,title,status / @0,a,resolved / @900,b,resolved / @5100,d,outage', 'differ in `title`'],
    ['name,status,updated_at / a,operational,@0 / b,operational,@900', 'differ in `name`'],
    ['day,lost,status / 2025-03-01,9,up / 2025-03-02,0,up / 2025-03-03,0,up / 2025-03-04,0,up', 'differ in `lost`'],
    ['time,value / @0,210 / @5,230 / @10,320 / @15,200', 'no end, duration or state'],
    ['@0 Mail was slow, ok again / @900 Search was broken, ok again', 'incidents that are over'],
    ['@0 web is UP / @5 web TIMEOUT / @10 web is UP / @15 web is UP', 'line 2 has a time'],
  ])('are a guess in %j', async (text, reason) => {
    await expectRefusal(text, reason)
  })

  it('need `--down` for numbers, and `--state-column` for irregular rows', async () => {
    const numbers = 'time,status / @0,1 / @900,3 / @930,2'
    await expectRefusal(numbers, 'state `3` (unknown)', '--state-column status')
    expect(await minutesDown(numbers, '--down 3')).toBe(30)
    expect(await minutesDown('time,title,status / @0,a,up / @900,b,up', '--state-column status')).toBe(0)
  })

  it('of Prometheus need a name that says up, or mostly 1 with some 0', async () => {
    const range = (name: string, values: string): string => {
      const series = { metric: { __name__: name }, values: [...values].map((value, i) => [60 * i, value]) }
      return JSON.stringify({ data: { resultType: 'matrix', result: [series] } })
    }
    await expectRefusal(range('ALERTS', '111'), '`ALERTS` does not say that 1 is up')
    await expectRefusal(range('job_failed', '001'), '`job_failed` does not say')
    expect(await minutesDown(range('ALERTS', '111'), '--down 1')).toBe(3)
    expect([await minutesDown(range('pg_up', '111')), await minutesDown(range('monitor', '101'))]).toEqual([0, 1])
  })
})

describe('a file without incidents', () => {
  it.each(['start,end', 'Outages in March / Start,Duration,Cause', '[]', '{"incidents":[],"errors":[]}'])(
    'is 100%% as %j',
    async text => {
      expect(await minutesDown(text, MARCH)).toBe(0)
    },
  )

  it.each([
    ['time,status', 'no end or duration'],
    ['Ticket,Notes / Queue stuck,start time unknown / Disk full,downtime', 'its columns are `Ticket` and `Notes`'],
    ['{"incidents":[],"history":[{"start":1,"end":2}]}', '`history` is not'],
    ['{"data":[],"error":"Unauthorized"}', '`Unauthorized`'],
    ['{"incidents":[],"total":40}', 'without a list'],
    ['{"heartbeatList":{"7":[]}}', 'without a list'],
    ['created,resolved / @0,@0 / @900,@900', 'a length above zero'],
  ])('is not what %j is', async (text, reason) => {
    await expectRefusal(text, reason, MARCH)
  })

  it('is not one whose named columns are empty', async () => {
    await expectRefusal('a,b,title / ,,x', 'has a time', `${MARCH} --start-column a --end-column b`)
  })
})

it('does not take a row of words for the header if the real one names more columns', async () => {
  const text = 'start,end,note / unknown,unknown,all down / @0,@30,disk'
  expect(await minutesDown(text, '--skip-invalid')).toBe(30)
})

describe('rows without a length', () => {
  const days = 'date,downtime_minutes / 2025-04-30,0 / 2025-05-02,30 / 2025-05-03,0 / 2025-05-05,70'

  it('are no incidents, but belong to the period', async () => {
    const { answer } = await calc(days)
    expect(answer).toMatchObject({ incidents: 2, mttr: 50 * MINUTE, known: 61 * DAY })
    expect(answer.notes).toContain('Left out: 2 rows with a length of zero.')
    expect((await calc('date,downtime_minutes / 2025-05-01,0')).answer).toMatchObject({ incidents: 0, known: 31 * DAY })
  })

  it.each([
    ['T10:00', 21, 21],
    ['T10:00', 20, 19],
    ['', 21, 20],
  ])('count only if they are rare among times of day: "%s" in %i rows', async (time, rows, incidents) => {
    const lines = Array.from({ length: rows }, (_, i) => `2025-05-${10 + i}${time},${7 * i}`)
    expect((await calc(['start,downtime_minutes', ...lines].join(' / '))).answer.incidents).toBe(incidents)
  })

  it('are no failures for a fit', async () => {
    expect((await calc(days, '', 'fit')).answer.samples[0]).toMatchObject({ ended: 1, total: 3 * DAY })
  })
})
