import { exp } from '../numerics/index.js'
import { EXPONENTIAL_HEIGHTS, EXPONENTIAL_WIDTHS, NORMAL_HEIGHTS, NORMAL_WIDTHS } from './ziggurat-tables.js'

// Marsaglia and Tsang, The ziggurat method for generating random variables, 2000, with 256 layers of equal area. The
// layer and the place in it use different bits (Doornik 2005). Layer 0 is the base with the tail. Layer i has the width
// X[i], the part left of X[i + 1] is below the curve, and the curve runs from height Y[i] to Y[i + 1].

/** The two draws of a stream that the ziggurat uses. `int32` is private there, so that the released type does not grow. */
export interface ZigguratDraws {
  int32(): number
  unit(): number
}

const EXPONENTIAL_X = Float64Array.from(EXPONENTIAL_WIDTHS)
const EXPONENTIAL_Y = Float64Array.from(EXPONENTIAL_HEIGHTS)
const NORMAL_X = Float64Array.from(NORMAL_WIDTHS)
const NORMAL_Y = Float64Array.from(NORMAL_HEIGHTS)

const TWO_29 = 536870912
const TWO_30 = 1073741824
const TWO_53 = 9007199254740992

export function exponentialDraw(stream: ZigguratDraws): number {
  const word = stream.int32()
  const layer = word & 255
  const x = exponentialPlace(word, stream.int32())
  return x < EXPONENTIAL_X[layer + 1] ? x : +exponentialAtEdge(stream, layer, x)
}

const exponentialPlace = (word: number, low: number): number =>
  (((word >>> 8) * TWO_29 + (low >>> 3)) / TWO_53) * EXPONENTIAL_X[word & 255]

/** The rare rest of a draw. It is apart, so that V8 can inline the usual case. */
function exponentialAtEdge(stream: ZigguratDraws, firstLayer: number, firstX: number): number {
  // Beyond the base an exponential starts again, so the tail is a further draw with an offset.
  let offset = 0
  for (let layer = firstLayer, x = firstX; ;) {
    if (x < EXPONENTIAL_X[layer + 1]) return offset + x
    if (layer === 0) offset += EXPONENTIAL_X[1]
    else if (isUnder(EXPONENTIAL_Y, layer, stream.unit(), exp(-x))) return offset + x
    const word = stream.int32()
    layer = word & 255
    x = exponentialPlace(word, stream.int32())
  }
}

export function normalDraw(stream: ZigguratDraws): number {
  const word = stream.int32()
  const layer = word & 255
  const x = (((word >>> 9) * TWO_30 + (stream.int32() >>> 2)) / TWO_53) * NORMAL_X[layer]
  // A branch on this bit would be mispredicted in every second draw.
  const sign = 1 - ((word >>> 7) & 2)
  return x < NORMAL_X[layer + 1] ? sign * x : +normalAtEdge(stream, layer, x, sign)
}

function normalAtEdge(stream: ZigguratDraws, layer: number, x: number, sign: number): number {
  if (layer === 0) return sign * normalTail(stream)
  return isUnder(NORMAL_Y, layer, stream.unit(), exp((-x * x) / 2)) ? sign * x : normalDraw(stream)
}

function isUnder(heights: Float64Array, layer: number, u: number, height: number): boolean {
  return heights[layer] + u * (heights[layer + 1] - heights[layer]) < height
}

/** Marsaglia, Generating a variable from the tail of the normal distribution, 1964. */
function normalTail(stream: ZigguratDraws): number {
  const start = NORMAL_X[1]
  for (;;) {
    const excess = exponentialDraw(stream) / start
    if (2 * exponentialDraw(stream) > excess * excess) return start + excess
  }
}
