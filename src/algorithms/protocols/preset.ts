/** The product that a preset models. */
export interface Preset {
  readonly product: string
  /** The version that was recorded; null for a preset without recordings. */
  readonly version: string | null
  /** Where its rules and defaults come from. */
  readonly source: string
  /** The minimum and maximum of settings in the recordings. Durations are in microseconds. */
  readonly recorded: { readonly [setting: string]: readonly [minimum: number, maximum: number] }
}

/** The kinds of a scenario's faults that no recording has: those that follow the source, and the others. */
interface UnvalidatedFaults {
  readonly unrecorded?: readonly string[]
  readonly notModelled?: readonly string[]
}

/** `validated against Redis 7.0.15`, or `Consul, not validated against a real cluster`. */
export function describePreset(preset: Pick<Preset, 'product' | 'version'> & UnvalidatedFaults): string {
  const { product, version, unrecorded = [], notModelled = [] } = preset
  const gaps = notModelled.length === 0 ? '' : `; not modelled: ${notModelled.join(', ')}`
  if (version === null) return `${product}, not validated against a real cluster${gaps}`
  if (unrecorded.length + notModelled.length === 0) return `validated against ${product} ${version}`
  return `no recording of ${product} ${version} has ${[...unrecorded, ...notModelled].join(', ')}${gaps}`
}
