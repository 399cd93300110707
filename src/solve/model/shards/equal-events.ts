/** Rounds in which the differences of vertices spread to their neighbours. Structures of services are shallow. */
const MOST_ROUNDS = 12

/**
 * Classes of vertices that a graph does not tell apart, by colour refinement: vertices stay in one class while they
 * have equally many arguments, and equally many users, of each class.
 *
 * @param labels equal for vertices that may be in one class
 * @param args the vertices that each vertex uses
 */
export function equalVertices(labels: readonly string[], args: readonly (readonly number[])[]): number[] {
  const users: number[][] = labels.map(() => [])
  for (const [v, used] of args.entries()) for (const arg of used) users[arg].push(v)
  let { classes, count } = numbered(labels)
  for (let round = 0; round < MOST_ROUNDS; round++) {
    const of = (vertices: readonly number[]): string =>
      Int32Array.from(vertices, v => classes[v])
        .sort((a, b) => a - b)
        .join()
    const next = numbered(classes.map((own, v) => `${own} ${of(args[v])} ${of(users[v])}`))
    if (next.count === count) {
      break
    }
    ;({ classes, count } = next)
  }
  return classes
}

function numbered(keys: readonly string[]): { classes: number[]; count: number } {
  const numbers = new Map<string, number>()
  const classes = keys.map(key => numbers.get(key) ?? numbers.set(key, numbers.size).size - 1)
  return { classes, count: numbers.size }
}
