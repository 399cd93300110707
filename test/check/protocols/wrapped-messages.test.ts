import { expect, it } from 'vitest'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { toy } from '../../support/checking.js'
import { resultOf } from './support/workloads.js'

it.each([40, 75, 100, 150])('a counterexample puts no space into a message of %i letters', length => {
  // The report names a temporary folder, which may have any Latin letter.
  const letters = 'Ж'.repeat(length)
  const sending = toy((state, { kind }, out) => {
    if (kind === 'start' && state.self === 0) out.send(1, {})
    if (kind === 'message') state.list.push(1)
  })
  const silent = members => members.every(({ state }) => !state?.list.length)
  const module = { protocol: { ...sending, describe: () => letters }, invariants: { silent } }
  const text = renderCheckText(resultOf(module, { budget: { runs: 5 } }))
  expect(text).not.toMatch(/Ж +Ж/)
  expect(text.match(/ЖЖ+/g).join('')).toBe(letters)
})
