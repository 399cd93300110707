import { targetsOf } from '../subject.js'

const FEW = 3

/** A verdict at 95% is wrong for at most one seed in 40. Five of 20 then happen once in 10,000 times. */
const SEEDS = 20
const TOO_MANY_WRONG = 5

/** These are the worst values of all trials, so more trials rightly change their verdicts. */
const EXTREMES = /^(longest-outage|two-at-once)/

/** For each service, a target that the long run just meets and one that it just misses. */
function closeTargets({ services }) {
  const target = (id: string, allowed: number, verdict: string) =>
    allowed > 1e-9 && allowed < 1
      ? [{ text: `availability(${id}) >= ${(100 - 100 * allowed).toFixed(10)}%`, verdict }]
      : []
  // No target can name the service of a call with its fallback, `a or b`.
  return services
    .filter(({ id, readsOf }) => readsOf === undefined && !id.includes(' '))
    .flatMap(({ id, unavailability }) => [
      ...target(id, unavailability.high * 1.2, 'pass'),
      ...target(id, unavailability.low / 1.2, 'fail'),
    ])
}

/** A PASS or FAIL after few trials is not contradicted by many. */
export async function fewTrialsHold(subject) {
  const many = await subject.longRun()
  if (many.trials.done < 3 * FEW) return null
  const written = targetsOf(subject.file).map((text, i) => ({ text, verdict: many.expectations[i].verdict }))
  const known = [...written, ...closeTargets(many)].filter(
    ({ text, verdict }) => verdict !== 'unknown' && !EXTREMES.test(text),
  )
  if (known.length === 0) return null
  const expect = known.map(({ text }) => text)
  async function contradicted(seed: number) {
    const result = await subject.run({ ...subject.file, expect }, { trials: FEW, seed: `few-${seed}`, mayForce: true })
    return known.filter(({ verdict }, i) => ![verdict, 'unknown'].includes(result.expectations[i].verdict))
  }
  const alarms = await contradicted(0)
  if (alarms.length === 0) return []
  const again = []
  for (let seed = 1; seed <= SEEDS; seed++) again.push(...(await contradicted(seed)))
  const timesWrong = target => again.filter(other => other === target).length
  const frequent = alarms.filter(target => timesWrong(target) >= TOO_MANY_WRONG)
  if (frequent.length === 0) return []
  const { expectations } = await subject.confirmingRun(expect)
  return frequent
    .filter(target => expectations[known.indexOf(target)].verdict === target.verdict)
    .map(
      target =>
        `${target.text}: many trials say ${target.verdict}, and ${FEW} say the opposite for ${timesWrong(target)} of ${SEEDS} seeds`,
    )
}
