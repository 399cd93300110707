import { describe, expect, it } from 'vitest'
import { importsOf, sourcesUnder, targetOf } from '../support/sources.js'

/**
 * The circles of imports that remain in src, types included. The list may only shrink: delete the line of a circle that you
 * remove, and add none.
 */
const REMAINING = [
  'src/algorithms/balancers/envoy: host-sets, localities, zones',
  'src/algorithms/balancers/health: haproxy-check, haproxy-timers',
  'src/simulate/cluster/world: part, world',
]

type Graph = ReadonlyMap<string, readonly string[]>

/** The strongly connected groups of two or more files, by Tarjan's algorithm. */
function circlesOf(graph: Graph): string[][] {
  const order = new Map<string, number>()
  const open: string[] = []
  const circles: string[][] = []
  const visit = (file: string): number => {
    let low = order.size
    order.set(file, low)
    open.push(file)
    for (const next of graph.get(file) ?? []) {
      if (!order.has(next)) low = Math.min(low, visit(next))
      else if (open.includes(next)) low = Math.min(low, order.get(next)!)
    }
    if (low === order.get(file)) {
      const circle = open.splice(open.indexOf(file))
      if (circle.length > 1) circles.push(circle.sort())
    }
    return low
  }
  for (const file of graph.keys()) if (!order.has(file)) visit(file)
  return circles
}

/** The folder that the files share, and their names, or their number where they are many. */
function named(circle: readonly string[]): string {
  const parts = circle[0].split('/')
  let depth = parts.length - 1
  while (!circle.every(file => file.startsWith(`${parts.slice(0, depth).join('/')}/`))) depth--
  const folder = parts.slice(0, depth).join('/')
  const names = circle.map(file => file.slice(folder.length + 1, -'.ts'.length))
  return `${folder}: ${names.length > 9 ? `${names.length} files` : names.join(', ')}`
}

describe('circles of imports', () => {
  it('are the ones in the list', () => {
    const graph = new Map(
      sourcesUnder('src').map(file => [
        file.path,
        importsOf(file).flatMap(({ specifier }) => targetOf(file.path, specifier) ?? []),
      ]),
    )
    expect(circlesOf(graph).map(named).sort()).toEqual(REMAINING)
  })

  it('are found through several files, and apart from what hangs on them', () => {
    const graph = new Map([
      ['src/a/main.ts', ['src/a/b/x.ts']],
      ['src/a/b/x.ts', ['src/a/b/y.ts', 'src/a/leaf.ts']],
      ['src/a/b/y.ts', ['src/a/z.ts']],
      ['src/a/z.ts', ['src/a/b/x.ts', 'src/a/leaf.ts']],
      ['src/a/leaf.ts', []],
    ])
    expect(circlesOf(graph).map(named)).toEqual(['src/a: b/x, b/y, z'])
  })
})
