/** Inverts a relation. Returns, for every target, the ascending indices of the lists that contain it. */
export function invert(lists: readonly (readonly number[])[], targets: number): number[][] {
  const inverse: number[][] = Array.from({ length: targets }, () => [])
  for (const [from, list] of lists.entries()) for (const to of list) inverse[to].push(from)
  return inverse
}
