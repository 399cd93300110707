import type { Root } from '../language/root.js'
import type { Service } from '../scenario.js'
import type { Reading } from '../shape/reading.js'
import { type NameIndex, reportUnknownService } from './context.js'

/** Gives each service its entries under `not-modelled`. */
export function withNotModelled(
  services: readonly Service[],
  written: Root['not-modelled'],
  names: NameIndex,
  reading: Reading,
): readonly Service[] {
  if (written === null) return services
  for (const { name, namePlace } of written)
    if (!names.services.has(name)) reportUnknownService(reading, names, { value: name, place: namePlace })
  const factsById = new Map(written.map(({ name, value }) => [name, value]))
  return services.map(service => {
    const notModelled = factsById.get(service.id) ?? []
    return notModelled.length === 0 ? service : { ...service, notModelled }
  })
}
