// What the protocols with planted bugs share. They use nothing of nines, so that any version can check them.

export const constant = value => ({ kind: 'constant', value })
export const done = (result = null) => ({ kind: 'done', index: 0, result })
export const REDIRECT = { kind: 'redirect', redirect: -1 }
export const UNKNOWN = { kind: 'unknown', redirect: -1 }
export const IDLE = { role: 'peer', term: 0, leader: -1, serving: false, lastIndex: 0, commitIndex: 0, pending: 0 }

export const everyone = config => Array.from({ length: config.members }, (_, m) => m)
export const isMajority = (config, members) => 2 * members.length > config.members
export const adding = (members, m) => (members.includes(m) ? members : [...members, m])

/** Compares lists of numbers by their first difference. */
export function compare(a, b) {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i] - b[i]
  return 0
}

export const emptyDisk = () => ({ written: 0, synced: 0, held: [] })

export function save({ disk }, out, values) {
  const writes = Object.entries(values).map(([key, value]) => ({ kind: 'put', key, value }))
  out.persist(++disk.written, writes)
}

/** Sends once all earlier writes are synced. */
export function sendSynced({ disk }, out, to, message) {
  if (disk.synced === disk.written) out.send(to, message)
  else disk.held.push({ token: disk.written, to, message })
}

export function release({ disk }, out, token) {
  disk.synced = token
  while (disk.held[0]?.token <= token) {
    const { to, message } = disk.held.shift()
    out.send(to, message)
  }
}

/** `build` takes the name of a bug, or null for the correct protocol. */
export function variantsOf(build, bugs) {
  const complete = bug => ({ describe: ({ type }) => type, advance() {}, ...build(bug) })
  return { protocol: complete(null), mutants: Object.fromEntries(bugs.map(bug => [bug, complete(bug)])) }
}
