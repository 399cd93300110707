/** Variants that are files go by the names of those files, which options take. A reader knows them by their `name`. */
import type { ComparedVariant, CompareResult } from '../../index.js'

/** Null unless the variants differ in their `name`. The setting is YAML, so it may have quotes. */
export const findDesignName = ({ settings }: ComparedVariant): string | null =>
  settings?.['name']?.replace(/^(["'])(.*)\1$/, '$2') ?? null

/** More names would push the answer off the screen. */
const MOST_NAMED = 6

/** One line such as `a: One region · b: Two regions`, or none. */
export function describeDesignNames({ variants }: CompareResult): string[] {
  const named = variants.filter(variant => findDesignName(variant) !== null)
  if (named.length === 0 || named.length > MOST_NAMED) return []
  return [named.map(variant => `${variant.name}: ${findDesignName(variant)}`).join(' · ')]
}
