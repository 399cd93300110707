/**
 * A year of disk arrays, stripe by stripe. It shares no code with the product, and knows no rule about spare blocks: a
 * rebuild reads every other disk, bad sectors fall on single stripes, and a stripe is lost with too few readable blocks.
 */

/** Mulberry32. */
function randomNumbers(seed) {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let bits = Math.imul(state ^ (state >>> 15), 1 | state)
    bits = (bits + Math.imul(bits ^ (bits >>> 7), 61 | bits)) ^ bits
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32
  }
}

const STRIPES = 1e9
const YEAR = 365

/** The share of years with a loss. Times are in days, and `rebuild` draws one from a uniform number. */
export function lossOfStripes({ arrays = 1, disks, needs, life, rebuild, unreadable }, years) {
  const random = randomNumbers(1)
  const exponential = mean => -mean * Math.log(1 - random())
  // Bad sectors are a Poisson process along a disk, which has none with the chance 1 − unreadable.
  const gap = STRIPES / -Math.log(1 - unreadable)

  function survivesRebuild(intact) {
    const badBlocks = new Map()
    for (let disk = 0; disk < intact; disk++)
      for (let at = exponential(gap); at < STRIPES; at += exponential(gap))
        badBlocks.set(Math.floor(at), (badBlocks.get(Math.floor(at)) ?? 0) + 1)
    return intact - Math.max(0, ...badBlocks.values()) >= needs
  }

  function survivesYear() {
    const failsAt = Array.from({ length: disks }, () => exponential(life))
    const backAt = failsAt.map(() => 0)
    for (let now = Math.min(...failsAt); now < YEAR; now = Math.min(...failsAt)) {
      const disk = failsAt.indexOf(now)
      backAt[disk] = now + rebuild(random())
      failsAt[disk] = backAt[disk] + exponential(life)
      if (!survivesRebuild(backAt.filter(at => at <= now).length)) return false
    }
    return true
  }

  let lost = 0
  for (let year = 0; year < years; year++) if (!Array.from({ length: arrays }, survivesYear).every(Boolean)) lost++
  return lost / years
}
