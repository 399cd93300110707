/** So many tables of one configuration are kept. Instances that eject different servers need one each. */
const MOST_KEPT = 8

/** Returns the table for a configuration and a text that says all else that the table depends on. */
type FindTable<T> = (config: object, inputs: string, build: () => T) => T

/**
 * Makes a cache of rings or lookup tables. They are slow to build, and are equal for all instances of a balancer and in all
 * trials while the servers are the same. Nothing may change a table.
 */
export function sharedTables<T>(): FindTable<T> {
  const ofConfigs = new WeakMap<object, Map<string, T>>()
  return (config, inputs, build) => {
    const kept = ofConfigs.get(config) ?? new Map<string, T>()
    ofConfigs.set(config, kept)
    const table = kept.get(inputs) ?? build()
    // A map keeps the order of insertion, so its first table is the one that was unused for longest.
    kept.delete(inputs)
    kept.set(inputs, table)
    if (kept.size > MOST_KEPT) kept.delete(kept.keys().next().value!)
    return table
  }
}
