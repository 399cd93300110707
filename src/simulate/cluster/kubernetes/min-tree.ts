/**
 * A list of times that finds the next one before a limit in logarithmic time. It is a segment tree: the times are the
 * second half of the array, and each other entry `i` from 1 on is the minimum of the entries `2i` and `2i + 1`.
 */
export type MinTree = number[]

export const NEVER = Number.MAX_SAFE_INTEGER

export function minTreeOf(times: readonly number[]): MinTree {
  let leaves = 1
  while (leaves < times.length) leaves *= 2
  const tree = new Array<number>(2 * leaves).fill(NEVER)
  for (const [index, time] of times.entries()) setTime(tree, index, time)
  return tree
}

export const timeAt = (tree: MinTree, index: number): number => tree[tree.length / 2 + index]

export const earliestTime = (tree: MinTree): number => tree[1]

export function setTime(tree: MinTree, index: number, time: number): void {
  const leaf = tree.length / 2 + index
  tree[leaf] = time
  for (let i = leaf >> 1; i > 0; i >>= 1) tree[i] = Math.min(tree[2 * i], tree[2 * i + 1])
}

/** The first index from `from` on whose time is before `limit`. */
export function firstBefore(tree: MinTree, from: number, limit: number): number | null {
  const leaves = tree.length / 2
  if (from >= leaves) return null
  let i = leaves + from
  while (tree[i] >= limit) {
    // The next subtree is the sibling of the nearest ancestor that is a left child.
    while (i % 2 === 1) i >>= 1
    if (i === 0) return null
    i++
  }
  while (i < leaves) i = tree[2 * i] < limit ? 2 * i : 2 * i + 1
  return i - leaves
}
