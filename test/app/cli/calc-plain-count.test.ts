import seedrandom from 'seedrandom'
import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { fake } from './fake-environment.js'

// The figures of `calc history` and `calc fit`, against a count of hours in a table with a row for each host.

const RUNS = 8
const HOUR = 3600e6
const FIRST = Date.UTC(2024, 1, 25)
/** The first five days are in February of a leap year. */
const [HOURS, IN_FEBRUARY] = [240, 120]

const stamp = hour => new Date(FIRST + hour * 3600e3).toISOString()
const PERIOD = ['--from', stamp(0), '--to', stamp(HOURS)]
const hours = Array.from({ length: HOURS }, (_, i) => i)
const total = values => values.reduce((a, b) => a + b, 0)
const timeWith = (has, within = hours) => within.filter(has).length * HOUR
const close = value => expect.closeTo(value, 9)

async function calc(form, text, ...flags) {
  const on = fake({ files: { 'a.csv': text } })
  expect(await main(['calc', form, 'a.csv', ...flags], on.environment), on.err()).toBe(0)
  return on.out()
}

const json = async (form, text, ...flags) => JSON.parse(await calc(form, text, ...flags, '--format', 'json'))

/** Each host is observed for its own part of the period. It is up at both ends of that, and fails at least once. */
function hostsOf(random) {
  const below = n => Math.floor(random() * n)
  return Array.from({ length: 2 + below(4) }, (_, i) => {
    const from = below(HOURS - 20)
    const to = from + 10 + below(HOURS - from - 10)
    let isDown = false
    const states = hours.map(hour => {
      if (random() < (isDown ? 0.3 : 0.05)) isDown = !isDown
      if (hour < from || hour >= to) return 'unknown'
      return hour === from + 2 || (isDown && hour > from && hour < to - 1) ? 'down' : 'up'
    })
    return { name: `host-${i}`, states }
  })
}

/** The stretches of hours with a property. */
const runsOf = has =>
  hours
    .filter(hour => has(hour) && !has(hour - 1))
    .map(from => {
      const to = hours.find(hour => hour > from && !has(hour)) ?? HOURS
      return { from, to, length: (to - from) * HOUR }
    })

const outagesOf = ({ states }) => runsOf(hour => states[hour] === 'down')

const FILES = {
  log: hosts =>
    ['time,host,state']
      .concat(
        hours.flatMap(hour =>
          hosts
            .filter(({ states }) => states[hour] !== (states[hour - 1] ?? 'unknown'))
            .map(({ name, states }) => `${stamp(hour)},${name},${states[hour]}`),
        ),
      )
      .join('\n'),
  'range query': hosts => {
    const result = hosts.map(({ name, states }) => ({
      metric: { instance: name },
      values: hours
        .filter(hour => states[hour] !== 'unknown')
        .map(hour => [FIRST / 1000 + 3600 * hour, states[hour] === 'up' ? '1' : '0']),
    }))
    return JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } })
  },
  list: hosts =>
    ['start,end,host']
      .concat(hosts.flatMap(host => outagesOf(host).map(({ from, to }) => `${stamp(from)},${stamp(to)},${host.name}`)))
      .join('\n'),
}

describe.each(Object.entries(FILES))('a %s of hosts that are observed for different times', (kind, write) => {
  // A list does not say when a host was observed, so all its time counts.
  const isKnown = (host, hour) => kind === 'list' || host.states[hour] !== 'unknown'
  const drawn = () => {
    const random = seedrandom.alea(kind)
    return Array.from({ length: RUNS }, () => hostsOf(random))
  }

  it('has the history of a count of hours', async () => {
    for (const hosts of drawn()) {
      const known = hour => hosts.some(host => isKnown(host, hour))
      const downAt = hour => hosts.filter(({ states }) => states[hour] === 'down').length
      const figures = (isCounted, isDown, within = hours) => ({
        known: timeWith(isCounted, within),
        downtime: timeWith(isDown, within),
      })
      const whole = figures(known, downAt)
      const repairs = hosts.flatMap(outagesOf)
      const lengths = repairs.map(({ length }) => length).sort((a, b) => a - b)
      const outages = runsOf(downAt)
      const answer = await json('history', write(hosts), ...PERIOD, '--target', '90%')
      expect(answer).toMatchObject({
        ...whole,
        availability: close(1 - whole.downtime / whole.known),
        downtimeWithOverlaps: total(lengths),
        incidents: lengths.length,
        outages: outages.length,
        shortestOutage: Math.min(...outages.map(({ length }) => length)),
        mttr: total(lengths) / lengths.length,
        medianRepair: (lengths[Math.floor((lengths.length - 1) / 2)] + lengths[Math.floor(lengths.length / 2)]) / 2,
        longestRepair: lengths.at(-1),
        meanUp: (whole.known - whole.downtime) / outages.length,
        meanOutage: whole.downtime / outages.length,
        budget: { allowed: whole.known / 10, left: whole.known / 10 - whole.downtime },
        months: [hours.slice(0, IN_FEBRUARY), hours.slice(IN_FEBRUARY)].map(month => ({
          ...figures(known, downAt, month),
          incidents: repairs.filter(({ from }) => month.includes(from)).length,
        })),
      })
      expect(answer.largest.map(({ downtime }) => downtime)).toEqual(lengths.toReversed().slice(0, 5))
      for (const host of hosts) {
        const isDown = hour => host.states[hour] === 'down'
        expect(answer.groups.find(({ name }) => name.includes(host.name))).toMatchObject({
          ...figures(hour => isKnown(host, hour), isDown),
          incidents: outagesOf(host).length,
          apportioned: expect.closeTo(total(hours.filter(isDown).map(hour => HOUR / downAt(hour))), -1),
        })
      }
      if (kind === 'list') continue
      const hostTime = total(hosts.map(host => timeWith(hour => isKnown(host, hour))))
      expect(answer.meanOfSeries).toEqual(close(1 - total(lengths) / hostTime))
      expect(answer.anySeriesUp).toEqual(
        close(timeWith(hour => hosts.some(({ states }) => states[hour] === 'up')) / whole.known),
      )
      expect(answer.yaml).toContain(`count: ${Math.round(hostTime / whole.known)}\n`)
    }
  })

  it('has the samples and the exponential fits of a count of hours', async () => {
    for (const hosts of drawn()) {
      const repairs = hosts.flatMap(outagesOf)
      const lastEnd = Math.max(...repairs.map(({ to }) => to))
      // Up times count from the first failure of a host, until it is last observed or the list ends.
      const upTimes = hosts.flatMap(host => {
        const isObserved = hour => (kind === 'list' ? hour < lastEnd : isKnown(host, hour))
        return runsOf(hour => hour > outagesOf(host)[0].from && isObserved(hour) && host.states[hour] !== 'down').map(
          run => ({ ...run, hasEnded: host.states[run.to] === 'down' }),
        )
      })
      const { samples } = await json('fit', write(hosts))
      for (const [sample, runs] of [
        [samples[0], upTimes],
        [samples[1], repairs],
      ]) {
        const ended = runs.filter(({ hasEnded = true }) => hasEnded).length
        const time = total(runs.map(({ length }) => length))
        expect(sample).toMatchObject({ ended, censored: runs.length - ended, total: time })
        if (ended > 0)
          expect(sample.fits.find(fit => fit.distribution === 'exponential').mean / (time / ended)).toEqual(close(1))
      }
    }
  })
})

describe('a downtime next to the budget', () => {
  const YEAR = ['--from', '2025', '--to', '2026']
  const lineOf = (text, start) => text.split('\n').find(line => line.trim().startsWith(start))

  // The budgets of 365 days and of January are exact in whole milliseconds.
  it.each([
    ['99.9%', 1000],
    ['99.95%', 2000],
    ['99.99%', 10_000],
    ['99.99995%', 2_000_000],
  ])('is on its side of %s in every figure', async (target, oneIn) => {
    for (const [days, label] of [
      [365, 'availability'],
      [31, '2025-01 '],
    ] as const) {
      for (const more of [-1, 0, 1]) {
        const end = new Date(Date.UTC(2025, 0, 2) + (days * 86_400_000) / oneIn + more).toISOString()
        const args = ['history', `start,end\n2025-01-02T00:00:00Z,${end}\n`, ...YEAR, '--target', target] as const
        const text = await calc(...args)
        const isBelow = shown => Number.parseFloat(/[\d.]+%/.exec(shown)[0]) < Number.parseFloat(target)
        const isMissed = more > 0
        expect(isBelow(lineOf(text, label)), text).toBe(isMissed)
        if (days === 31) {
          expect(/ -0\.0*[1-9]/.test(lineOf(text, label)), text).toBe(isMissed)
          continue
        }
        expect(lineOf(text, 'target')).toContain(isMissed ? 'missed' : 'met')
        const answer = await json(...args)
        expect([isBelow(answer.text), answer.budget.verdict]).toEqual([isMissed, isMissed ? 'fail' : 'pass'])
      }
    }
  })

  it('is below the tier whose credit is due', async () => {
    const on = fake({ files: { 'sla.yaml': 'name: a\nper: month\ntiers: [{ below: 99.99%, credit: 10% }]\n' } })
    await main(['calc', 'credit', '99.989999%', '--tiers', 'sla.yaml'], on.environment)
    expect(lineOf(on.out(), 'availability')).toContain(' 99.989999% ')
  })
})
