// Reads the values of a scenario. Times are in hours.

const UNITS = { s: 1 / 3600, m: 1 / 60, h: 1, d: 24, y: 8760 }

/** The 99th percentile of the standard normal distribution. */
const Z_99 = 2.3263479

/** A duration in one unit, such as `90s`. A missing one is zero. */
export const hoursOf = text => (text === undefined ? 0 : Number.parseFloat(text) * UNITS[text.at(-1)])

export const shareOf = (text, missing) => (text === undefined ? missing : Number.parseFloat(text) / 100)

export const exponential = (mean, random) => -mean * Math.log(random())

/** A function that draws a time. The key decides whether a bare duration is `constant` or `exponential`. */
export function distributionOf(written, bare, random) {
  const [[kind, value]] = Object.entries(typeof written === 'string' ? { [bare]: written } : written)
  if (kind === 'mixture') {
    const [usual, rare] = value
    return () => hoursOf((random() < shareOf(rare.weight) ? rare : usual).law.constant)
  }
  if (kind === 'lognormal') {
    const median = hoursOf(value.median)
    const sigma = Math.log(hoursOf(value.p99) / median) / Z_99
    // The normal number is that of Box and Muller.
    return () => median * Math.exp(sigma * Math.sqrt(-2 * Math.log(random())) * Math.cos(2 * Math.PI * random()))
  }
  const mean = hoursOf(value)
  return kind === 'constant' ? () => mean : () => exponential(mean, random)
}

/** Hours such as `Mon-Fri 09:00-17:00`: their share of the week, and the next moment within them. Time 0 is a Monday. */
export function weeklyHoursOf(text) {
  if (text === undefined) return { share: 1, next: time => time }
  const [, lastDay, ...ends] = /^Mon-(Fri|Sun) (\d+):00-(\d+):00$/.exec(text)
  const [from, to] = ends.map(Number)
  const days = lastDay === 'Fri' ? 5 : 7
  return {
    share: (days * (to - from)) / 168,
    next(time) {
      for (let day = Math.floor(time / 24); ; day++)
        if (day % 7 < days && time < 24 * day + to) return Math.max(time, 24 * day + from)
    },
  }
}
