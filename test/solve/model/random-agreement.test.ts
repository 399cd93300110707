import { expect, it } from 'vitest'
import { randomCluster } from '../advice/random-designs.js'
import { combinations, compared } from './random-agreement.js'

/** A share of what test/long/models-agreement.test.ts compares: the first designs, and the first of every combination. */
it('formula against simulation in random scenarios', () => {
  const designs = Array.from({ length: 60 }, (_, i) => randomCluster(i + 1))
  const chosen = new Set([
    ...designs.slice(0, 8),
    ...combinations.flatMap(([, has]) => designs.filter(has).slice(0, 2)),
  ])
  for (const [name, has] of combinations) expect([...chosen].some(has), name).toBe(true)
  const found = [...chosen].flatMap(design => compared(design, 30, 1e11, 'share'))
  for (const { figure, formula, simulated, beyond } of found) {
    expect(Math.abs(beyond), `${figure}: ${formula} by formula, ${simulated} by simulation`).toBeLessThan(4.5)
  }
  const squares = found.filter(({ bounded }) => !bounded).map(({ z }) => z * z)
  expect(squares.length).toBeGreaterThan(10)
  expect(squares.reduce((sum, square) => sum + square, 0) / squares.length).toBeLessThan(2)
})
