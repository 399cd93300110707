import { describe, expect, it } from 'vitest'
import { loadPinned, pinnedNames, reportOf } from '../support/pinned.js'

describe.each(pinnedNames)('the scenario %s', name => {
  const { problems } = loadPinned(name)

  it('raises no warning, and its report meets all expectations and accounts for every microsecond', () => {
    expect(problems.map(problem => problem.code)).toEqual([])
    const { expectations, services } = reportOf(name)
    expect(expectations.length).toBeGreaterThan(0)
    expect(expectations.filter(({ verdict }) => verdict !== 'pass')).toEqual([])
    for (const { downtime, causes, phases } of services) {
      expect(causes.reduce((sum, cause) => sum + cause.downtime, 0)).toBe(downtime)
      expect(Object.values(phases).reduce((sum, time) => sum + time)).toBe(downtime)
    }
  })
})
