/**
 * A scenario has one scale of time, so that its trials are short and still see faults overlap: weeks for formulas and
 * the calendar, hours for the messages of protocols, and minutes for single requests.
 */
export const SCALES = {
  weeks: {
    horizon: '56d',
    lives: [30, 60, 180, 360],
    lifeUnit: 'd',
    repairs: [10, 30, 120, 240],
    repairUnit: 'm',
    waits: ['20s', '1m', '5m', '30s..3m'],
  },
  hours: {
    horizon: '1h',
    lives: [40, 80, 160],
    lifeUnit: 'm',
    repairs: [40, 90, 180],
    repairUnit: 's',
    waits: ['2s', '10s', '5s..20s'],
  },
  minutes: {
    horizon: '6m',
    lives: [10, 20, 40],
    lifeUnit: 'm',
    repairs: [16, 30, 60],
    repairUnit: 's',
    waits: ['2s', '10s', '5s..20s'],
  },
}

export function timesOf({ pick, chance }, { lives, lifeUnit, repairs, repairUnit, waits }) {
  const life = (factor = 1) => `${pick(...lives) * factor}${lifeUnit}`
  const repair = (factor = 1) => `${pick(...repairs) * factor}${repairUnit}`
  function anyDistribution() {
    const number = pick(...repairs)
    const mean = `${number}${repairUnit}`
    const long = `${3 * number}${repairUnit}`
    const branches = [mean, long].map(mean => ({ weight: '50%', mean }))
    return pick(
      { exponential: mean },
      { uniform: `${mean}..${long}` },
      { weibull: { shape: 2, scale: mean } },
      { lognormal: pick({ mean, cv: 1 }, { median: mean, p99: long }) },
      { gamma: { shape: 2, mean } },
      { erlang: { stages: 3, mean } },
      { pareto: { minimum: mean, shape: 4 } },
      { hyperexponential: pick({ mean, cv: 1.5 }, { branches }) },
      { mixture: branches.map(({ weight, mean }) => ({ weight, law: mean })) },
      { empirical: [mean, long] },
      { shifted: { law: { exponential: mean }, by: mean } },
      { truncated: { law: { exponential: long }, low: mean, high: long } },
      { uncertain: `${mean}..${long}` },
    )
  }
  return {
    life,
    repair,
    /** Short beside a repair: a boot, a promotion, a detection. */
    wait: () => pick(...waits),
    lifetime: (factor = 1) => (chance(0.1) ? { weibull: { shape: pick(0.7, 1.5), mean: life(factor) } } : life(factor)),
    repairTime: () => pick(repair(), repair(), { constant: repair() }, anyDistribution()),
  }
}
