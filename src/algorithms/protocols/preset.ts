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

/** A preset, with the kinds of a scenario's faults that no recording has: those that follow the source, and the others. */
interface PresetInUse extends Pick<Preset, 'product' | 'version'> {
  readonly unrecorded?: readonly string[]
  readonly notModelled?: readonly string[]
}

/** `validated against Redis 7.0.15`, or `recorded with Redis 7.0.15, but not under crash`. */
export function describeValidation({ product, version, unrecorded = [], notModelled = [] }: PresetInUse): string {
  const gaps = notModelled.length === 0 ? '' : `; not modelled: ${notModelled.join(', ')}`
  if (version === null) return `not validated against a real cluster${gaps}`
  if (unrecorded.length + notModelled.length === 0) return `validated against ${product} ${version}`
  const limit = unrecorded.length === 0 ? '' : `, but not under ${unrecorded.join(', ')}`
  return `recorded with ${product} ${version}${limit}${gaps}`
}

/** The same, but always with the product: `Consul, not validated against a real cluster`. */
export function describePreset(preset: PresetInUse): string {
  return preset.version === null ? `${preset.product}, ${describeValidation(preset)}` : describeValidation(preset)
}
