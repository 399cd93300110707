/** Each value in plain data that is not a map or a list, with its path. */
export function leavesOf(value, path = '') {
  if (typeof value !== 'object' || value === null) return [[path, value]]
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, path === '' ? key : `${path}.${key}`))
}

/**
 * The first figure that both have, and that differs by more than a share of its size; none if they agree. One is
 * enough, because a cause changes many figures.
 */
export function firstDifference(before, after, tolerance = 0): string[] {
  const others = new Map(leavesOf(after))
  // Some chances are differences from 1, so a sum in another order moves them by some bits of 1, however small they are.
  const rounding = tolerance === 0 ? 0 : 4 * Number.EPSILON
  const differs = (value, other) =>
    typeof value === 'number' && typeof other === 'number'
      ? Math.abs(value - other) > tolerance * Math.abs(value) + rounding
      : value !== undefined && other !== undefined && value !== other
  const [found] = leavesOf(before).filter(([path, value]) => differs(value, others.get(path)))
  return found ? [`${found[0]} is ${others.get(found[0])}, and was ${found[1]}`] : []
}
