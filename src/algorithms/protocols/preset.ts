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

/** `recorded with Redis 7.0.15`, or `Consul, not recorded`. */
export function describePreset({ product, version }: Pick<Preset, 'product' | 'version'>): string {
  return version === null ? `${product}, not recorded` : `recorded with ${product} ${version}`
}
