import { whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import { bytesOf } from '../hashes/bytes.js'
import { murmur3 } from '../hashes/murmur3.js'
import { sharedTables } from '../shared-tables.js'
import { BY_KEY } from '../traits.js'
import { genericPolicy } from './generic-policy.js'
import { type HashConfig, hashOptions, requestHash } from './hashed-text.js'
import { maglevTable } from './maglev-table.js'
import { describeUsable, type Roster, usable } from './roster.js'

export interface MaglevConfig extends HashConfig {
  /** Places in the table, a prime far above the number of servers; 65537 by default. */
  readonly size?: number
}

interface Table {
  readonly changes: number
  readonly members: readonly number[]
  readonly places: Int32Array
}

const tables = new WeakMap<Roster, Table>()
const findPlaces = sharedTables<Int32Array>()

/** Maglev hashing (Eisenbud et al., NSDI 2016). The load is almost even, and few keys move. */
export const maglev = genericPolicy<MaglevConfig, Record<string, never>>({
  name: 'maglev',
  start: () => ({}),
  choose({ config, roster, candidates, request }) {
    const { members, places } = tableOf(config, roster)
    for (let attempt = 0; attempt < 64; attempt++) {
      const server = members[places[requestHash(config, request, attempt) % places.length]]
      if (candidates.includes(server)) return server
    }
    return candidates[0]
  },
})

function tableOf(config: MaglevConfig, roster: Roster): Table {
  const known = tables.get(roster)
  if (known !== undefined && known.changes === roster.changes) return known
  const members = usable(roster)
  const places = findPlaces(config, describeUsable(roster), () => fillPlaces(config, roster, members))
  const table = { changes: roster.changes, members, places }
  tables.set(roster, table)
  return table
}

function fillPlaces({ servers, size = 65537 }: MaglevConfig, roster: Roster, members: readonly number[]): Int32Array {
  const entries = members.map(i => {
    const name = bytesOf(servers[i].name)
    return { offset: murmur3(name, 0) % size, skip: (murmur3(name, 1) % (size - 1)) + 1, weight: roster.weight[i] }
  })
  return maglevTable(entries, size)
}

export const describedMaglev = described(maglev, {
  about: 'Maglev hashing',
  source: 'Eisenbud et al., NSDI 2016',
  traits: BY_KEY,
  options: {
    ...hashOptions,
    size: whole('places', [7, 5_000_011], 65_537, 'entries in the table, a prime', 'Envoy, maglev.proto'),
  },
  server: {},
})
