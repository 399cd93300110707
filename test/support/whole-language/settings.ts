/**
 * Adds the settings that need no knowledge of the system. They are drawn from the JSON Schema, which is made from the
 * descriptors of protocols, policies and detectors, so a new setting is written without a change here.
 */
import { formsOf, visitMaps } from './schema.js'

/** In these maps every key is a setting. Elsewhere only the keys with a default are. */
const MAPS_OF_SETTINGS = /\.(protocol|balancer|prometheus)\b/

/** The defaults of these maps decide the work of a run, or are written with the keys that they depend on. */
const WRITTEN_BY_HAND = /^(|limits|traffic\.sampled|law\..*|repair|services\.depends-on)$/

/** Values for settings whose default is missing or zero, by the name of their definition. */
const VALUES = {
  duration: ['200ms', '1s', '5s'],
  'positive-duration': ['200ms', '1s', '5s'],
  share: ['0.1%', '2%'],
  percentage: ['20%', '50%'],
  rate: ['10/s'],
  drift: ['50ppm'],
  size: ['4KiB', '1MB'],
  bytes: ['1MB'],
}

export function addSettings({ dice, file }) {
  visitMaps(file, (map, form, path) => {
    if (WRITTEN_BY_HAND.test(path) || form.maxProperties === 1) return
    // Many maps stay as they are, because users leave most settings out. A policy is too rare for that.
    const share = path.includes('.policy.') ? dice.pick(0, 0.4, 0.8) : dice.pick(0, 0, 0.15, 0.4)
    if (share === 0) return
    for (const [key, schema] of Object.entries(form.properties ?? {})) {
      const isSetting = 'default' in schema || MAPS_OF_SETTINGS.test(path)
      if (key in map || !isSetting || !dice.chance(share) || isBoundByRule(form, key)) continue
      const value = drawValue(dice, schema)
      if (value !== undefined) map[key] = value
    }
  })
}

/** Whether the key needs or excludes another. */
const isBoundByRule = (form, key: string) => JSON.stringify(form.allOf ?? []).includes(`"${key}"`)

/** Undefined for names and free text, which only the rest of the generator can choose. */
function drawValue(dice, schema) {
  const forms = formsOf(schema)
  const example = forms.find(form => form.examples && !form.definition)?.examples[0]
  if (example !== undefined) return example
  // Settings limit each other, as a heartbeat does a timeout, so they stay near their defaults.
  const factor = dice.pick(0.8, 1, 1.25)
  if (/^\d/.test(schema.default) && /[1-9].*[a-z]$/.test(schema.default))
    return schema.default.replace(/\d+(\.\d+)?/g, number => `${+(number * factor).toFixed(3)}`)
  const values = VALUES[forms[0].definition]
  if (values) return dice.pick(...values)
  // The last form is the long one, which has further settings.
  const form = dice.pick(dice.pick(...forms), forms.at(-1))
  if (form.enum) return dice.pick(...form.enum)
  if (form.items?.enum) return [dice.pick(...form.items.enum)]
  if (form.type === 'boolean') return dice.chance(0.5)
  if (form.maxProperties === 1) return { [dice.pick(...Object.keys(form.properties))]: {} }
  if (form.properties) return form.required || form.allOf ? undefined : {}
  if (form.definition || !/integer|number/.test(form.type)) return undefined
  // The size of Maglev's table must be a prime.
  if (schema.title === 'places') return 251
  const number = schema.default ? schema.default * factor : dice.pick(1, 2)
  const allowed = Math.min(Math.max(number, form.minimum ?? 0), form.maximum ?? Infinity)
  return form.type.includes('integer') ? Math.round(allowed) : allowed
}
