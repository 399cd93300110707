import type { BddStore } from './bdd-store.js'
import { UNKNOWN } from './computed-cache.js'
import { FALSE, TRUE } from './edge.js'
import { HIGH, LOW, NODE_WORDS, VARIABLE } from './node-table.js'

/**
 * Values for h that select "f and g" and "f xor g" instead of "if f then g else h". They are also used as keys of the
 * cache.
 */
const AND = -1
const XOR = -2

/**
 * A frame has the operands, variable and complement of the result, the low operands, and the high result once it is
 * known.
 */
const FRAME_WORDS = 8
const SIGNED_VARIABLE = 3
const LOW_F = 4
const HIGH_RESULT = 7

/** Up to this many variables, a call for each fits on the machine's stack. */
const SHALLOW = 1000

export function and(store: BddStore, f: number, g: number): number {
  return store.levelOf.length <= SHALLOW ? shallowAnd(store, f, g) : apply(store, f, g, AND)
}

/** `apply` for "f and g" on the machine's stack. It makes the same nodes, and V8 compiles it much sooner. */
const shallowAnd = (store: BddStore, x: number, y: number): number => {
  const f = Math.min(x, y)
  const g = Math.max(x, y)
  if (f <= FALSE) return f === TRUE ? g : FALSE
  if ((f ^ g) <= 1) return f === g ? f : FALSE
  const { cache, levelOf } = store
  const known = cache.get(f, g, AND)
  if (known >= 0) return known
  const { words } = store.table
  const fAt = NODE_WORDS * (f >> 1)
  const gAt = NODE_WORDS * (g >> 1)
  const below = levelOf[words[fAt + VARIABLE]] - levelOf[words[gAt + VARIABLE]]
  const variable = words[(below > 0 ? gAt : fAt) + VARIABLE]
  const fLow = below > 0 ? f : words[fAt + LOW] ^ (f & 1)
  const gLow = below < 0 ? g : words[gAt + LOW] ^ (g & 1)
  const fHigh = below > 0 ? f : words[fAt + HIGH] ^ (f & 1)
  const gHigh = below < 0 ? g : words[gAt + HIGH] ^ (g & 1)
  const edge = store.edge(variable, shallowAnd(store, fHigh, gHigh), shallowAnd(store, fLow, gLow))
  cache.put(f, g, AND, edge)
  return edge
}

export function xor(store: BddStore, f: number, g: number): number {
  return apply(store, f, g, XOR)
}

export function ite(store: BddStore, f: number, g: number, h: number): number {
  return apply(store, f, g, h)
}

/**
 * If-then-else and its two special cases (Bryant 1986, section 4.3; Brace, Rudell and Bryant 1990, section 3.1). It is
 * Shannon's expansion as depth-first recursion. It uses its own frames, because a diagram may be deeper than the
 * machine's stack.
 */
// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: the innermost loop of all formulas, whose state stays in local variables
function apply(store: BddStore, f: number, g: number, h: number): number {
  const { table, cache, levelOf } = store
  let frames = store.frames
  let top = 0
  for (;;) {
    // Either `result` is known, or (f, g, h) gets the normal form that all problems with the same answer share.
    // `complement` says whether the answer must be negated.
    let result = UNKNOWN
    let complement = 0
    if (h >= 0) {
      if (f <= FALSE) {
        result = f === TRUE ? g : h
      } else {
        if ((g ^ f) <= 1) g = g === f ? TRUE : FALSE
        if ((h ^ f) <= 1) h = h === f ? FALSE : TRUE
        if (g === h) {
          result = g
        } else if (g <= FALSE && h <= FALSE) {
          result = g === TRUE ? f : f ^ 1
        } else if (g === TRUE) {
          f ^= 1
          g = h ^ 1
          h = AND
          complement = 1
        } else if (g === FALSE) {
          f ^= 1
          g = h
          h = AND
        } else if (h === FALSE) {
          h = AND
        } else if (h === TRUE) {
          g ^= 1
          h = AND
          complement = 1
        } else if ((g ^ h) === 1) {
          h = XOR
          complement = 1
        } else {
          if ((f & 1) === 1) {
            f ^= 1
            const then = g
            g = h
            h = then
          }
          complement = g & 1
          g ^= complement
          h ^= complement
        }
      }
    }
    if (h === AND) {
      if (f > g) {
        const less = g
        g = f
        f = less
      }
      if (f <= FALSE) result = f === TRUE ? g : FALSE
      else if ((f ^ g) <= 1) result = f === g ? f : FALSE
    } else if (h === XOR) {
      complement ^= (f ^ g) & 1
      f &= ~1
      g &= ~1
      if (f > g) {
        const less = g
        g = f
        f = less
      }
      if (f === g) result = FALSE
      else if (f === TRUE) result = g ^ 1
    }

    if (result === UNKNOWN) result = cache.get(f, g, h)
    if (result === UNKNOWN) {
      const words = table.words
      const fAt = NODE_WORDS * (f >> 1)
      const gAt = NODE_WORDS * (g >> 1)
      const hAt = h >= 0 ? NODE_WORDS * (h >> 1) : 0
      const fLevel = levelOf[words[fAt + VARIABLE]]
      const gLevel = levelOf[words[gAt + VARIABLE]]
      const hLevel = levelOf[words[hAt + VARIABLE]]
      const level = Math.min(fLevel, gLevel, hLevel)
      if (top + FRAME_WORDS > frames.length) frames = store.growFrames(top + FRAME_WORDS)
      frames[top] = f
      frames[top + 1] = g
      frames[top + 2] = h
      frames[top + SIGNED_VARIABLE] = (store.variableAt[level] << 1) | complement
      frames[top + HIGH_RESULT] = UNKNOWN
      const fSign = f & 1
      const gSign = g & 1
      frames[top + LOW_F] = fLevel === level ? words[fAt + LOW] ^ fSign : f
      frames[top + LOW_F + 1] = gLevel === level ? words[gAt + LOW] ^ gSign : g
      if (fLevel === level) f = words[fAt + HIGH] ^ fSign
      if (gLevel === level) g = words[gAt + HIGH] ^ gSign
      if (hLevel === level) {
        const hSign = h & 1
        frames[top + LOW_F + 2] = words[hAt + LOW] ^ hSign
        h = words[hAt + HIGH] ^ hSign
      } else {
        frames[top + LOW_F + 2] = h
      }
      top += FRAME_WORDS
      continue
    }

    result ^= complement
    for (;;) {
      if (top === 0) return result
      const at = top - FRAME_WORDS
      const high = frames[at + HIGH_RESULT]
      if (high === UNKNOWN) {
        frames[at + HIGH_RESULT] = result
        f = frames[at + LOW_F]
        g = frames[at + LOW_F + 1]
        h = frames[at + LOW_F + 2]
        break
      }
      const signed = frames[at + SIGNED_VARIABLE]
      const edge = store.edge(signed >> 1, high, result)
      cache.put(frames[at], frames[at + 1], frames[at + 2], edge)
      result = edge ^ (signed & 1)
      top = at
    }
  }
}

/** The function "at least k of these are true". An edge that is listed twice counts twice. */
export function atLeast(store: BddStore, edges: readonly number[], k: number): number {
  // `reached[j]` is "at least j of the edges from i on". It is true at 0. Values of j that the first edges cannot leave
  // open are not needed.
  const reached = new Array<number>(Math.max(k, 0) + 1).fill(FALSE)
  reached[0] = TRUE
  for (let i = edges.length - 1; i >= 0; i--) {
    for (let j = k; j >= 1 && j >= k - i; j--) reached[j] = ite(store, edges[i], reached[j - 1], reached[j])
  }
  return k <= 0 ? TRUE : reached[k]
}

/** Whether f never becomes false when a variable becomes true: at every reachable node, low must imply high. */
export function isMonotone(store: BddStore, f: number): boolean {
  const seen = new Set<number>()
  const waiting = [f]
  for (let edge = waiting.pop(); edge !== undefined; edge = waiting.pop()) {
    if (edge <= FALSE || seen.has(edge)) continue
    seen.add(edge)
    const high = store.highOf(edge)
    const low = store.lowOf(edge)
    if (and(store, low, high ^ 1) !== FALSE) return false
    waiting.push(high, low)
  }
  return true
}
