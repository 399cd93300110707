import { expect, it } from 'vitest'
import { solved } from '../../support/partial-outages.js'

it.each([
  // Two reads and two acknowledgements overlap among three members, and no longer among four.
  [2, false],
  [1, true],
])('with reads from %d of three members, advice adds a member: %s', (reads, isAdded) => {
  const [{ changes }] = solved(`nodes: { db: { count: 3, mtbf: 99h, mttr: 1h } }
services: { db: { on: db, replication: { acks: 2, read-from: ${reads} } } }`).services
  expect(changes.some(({ what }) => what.includes('one more'))).toBe(isAdded)
})
