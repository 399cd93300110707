import type { Note } from './result.js'

interface WithErrors {
  readonly services: readonly {
    readonly id: string
    readonly errors?: readonly number[]
    readonly of?: readonly number[]
  }[]
}

/** Says that the errors of members are not downtime. */
export function notesOnErrors({ services }: WithErrors): Note[] {
  return services.flatMap(({ id, errors }, s): Note[] => {
    if (errors === undefined) return []
    const around = new Set([s])
    for (const inner of around)
      for (const [outer, { of }] of services.entries()) if (of?.includes(inner)) around.add(outer)
    const ids = [...around].map(one => services[one].id)
    const message = `${id} answers some attempts with an error; that counts in request-availability, not in availability(${id})`
    return [{ code: 'R460', severity: 'note', message, services: ids }]
  })
}
