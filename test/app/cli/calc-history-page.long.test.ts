import { describe, expect, it } from 'vitest'
import { fake, nines } from './fake-environment.js'

const YEAR = `Start,End,Cause
2025-01-07 09:00,2025-01-07 09:30,<b>deploy
2025-01-07 09:20,2025-01-07 10:00,database
2025-01-31 23:50,2025-02-01 00:20,<b>deploy
2025-04-10 12:00,2025-04-10 12:25,database
`

async function page(flags: string): Promise<string> {
  const machine = fake({ files: { 'exports/a.csv': YEAR } })
  expect(await nines(`calc history exports/a.csv --format html ${flags}`.trim(), machine), machine.err()).toBe(0)
  return machine.out().slice(machine.out().indexOf('<main>'), machine.out().indexOf('</main>'))
}

describe('the page of nines calc history', () => {
  it('names the months, and holds each to its own budget', async () => {
    const text = await page('--target 99.9%')
    expect(text).toContain('Availability from a.csv')
    expect(text).toContain('The SLO of 99.9% was met, with 1 of 4 months over the budget.')
    expect(text).toMatch(/The most downtime is in January 2025: 1h 10m.*>Jan<.*>Feb<.*>Mar<.*>Apr</s)
    const columns = [...text.matchAll(/<rect class="(bar|over)"/g)].map(([, style]) => style)
    expect(columns).toEqual(['over', 'bar', 'bar', 'bar'])
    expect(text).toMatch(/February 2025<\/td><td[^>]*>20m<\/td><td[^>]*>40m 19s</)
  })

  it('adds the year where names of months repeat', async () => {
    expect(await page('--from 2024-01')).toMatch(/>Jan 2024<.*>Jan 2025</s)
  })

  it('draws the causes, or else the largest incidents', async () => {
    const text = await page('')
    expect(text).toContain('By Cause, database has the most downtime: 1h 5m')
    expect(text).toContain('&lt;b&gt;deploy')
    expect(text).not.toContain('<b>deploy')
    expect(await page('--ignore Cause')).toContain('The largest incident has 35% of the downtime')
  })

  it('says in its answer that only service hours count', async () => {
    expect(await page('--hours 09:00-10:00')).toContain('The availability in the service hours was 99.1667%')
  })
})
