import { expect, it } from 'vitest'
import { readIncidents } from '../../../src/base/incidents/index.js'
import { HOUR } from '../../../src/base/units/index.js'
import { historyOf } from '../../../src/solve/calculator/history/index.js'

const FIRST = Date.UTC(2024, 1, 27) / 1000
const HOURS = 120

function drawsOf(seed) {
  let state = seed
  return below => {
    state = (state * 48_271) % 2_147_483_647
    return state % below
  }
}

const hours = Array.from({ length: HOURS }, (_, i) => i)
const timeOf = hour => FIRST + 3600 * hour
const period = { from: timeOf(0) * 1e6, to: timeOf(HOURS) * 1e6 }
/** The hours with a property in February of a leap year, and in March. */
const byMonth = has => [hours.slice(0, 72), hours.slice(72)].map(month => month.filter(has).length * HOUR)

it('agrees with a count of hours for random lists of incidents', () => {
  const draw = drawsOf(1)
  for (let i = 0; i < 25; i++) {
    const spans = Array.from({ length: 1 + draw(12) }, () => draw(HOURS + 20) - 10).map(from => [from, from + draw(20)])
    const list = readIncidents(`start,end\n${spans.map(span => span.map(timeOf)).join('\n')}`, 'a')
    const { months } = historyOf(list, period)
    expect(months.map(month => month.downtime)).toEqual(
      byMonth(hour => spans.some(([from, to]) => from <= hour && hour < to)),
    )
  }
})

it('agrees with a count of hours for random logs of three hosts with gaps', () => {
  const draw = drawsOf(2)
  for (let i = 0; i < 25; i++) {
    const rows = ['time,host,state']
    const states = ['a', 'b', 'c'].map(host => {
      let state = 'unknown'
      return hours.map(hour => {
        if (draw(8) === 0) {
          state = ['up', 'down', 'unknown'][draw(3)]
          rows.push(`${timeOf(hour)},${host},${state}`)
        }
        return state
      })
    })
    const some = (hour, state) => states.some(own => own[hour] === state)
    const { months, allDown } = historyOf(readIncidents(rows.join('\n'), 'a'), period)
    expect(months.map(month => month.downtime)).toEqual(byMonth(hour => some(hour, 'down')))
    expect(months.map(month => month.known)).toEqual(byMonth(hour => some(hour, 'down') || some(hour, 'up')))
    expect(allDown).toBe(hours.filter(hour => some(hour, 'down') && !some(hour, 'up')).length * HOUR)
  }
})
