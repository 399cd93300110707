import { diceOf } from '../dice.js'
import { load } from '../subject.js'

/** Without these keys nothing fails by chance, so that a few short trials decide a target. */
const OF_FAILURES = [
  'mtbf',
  'mttr',
  'afr',
  'availability',
  'failures',
  'repair',
  'effect',
  'factor',
  'aging',
  'warning',
  'crew',
  'spares',
  'stall-every',
]
const OF_PARTS = ['regions', 'zones', 'racks', 'domains', 'nodes']
const KEPT = ['version', 'name', 'crews', 'network', 'kubernetes']

const without = (keys: string[], value) =>
  JSON.parse(JSON.stringify(value, (key, inner) => (keys.includes(key) ? undefined : inner)))

export function calmFileOf(file) {
  const calm = { horizon: '10m', services: without(['hours', 'backup'], file.services) }
  for (const [key, value] of Object.entries(file)) {
    if (KEPT.includes(key)) calm[key] = value
    if (OF_PARTS.includes(key)) calm[key] = without(OF_FAILURES, value)
  }
  const isProvider = service => ['on', 'of', 'depends-on'].every(key => service[key] === undefined)
  const names = Object.keys(calm.services)
  for (const name of names) if (isProvider(calm.services[name])) calm.services[name] = { availability: '100%' }
  return { ...calm, expect: names.map(name => `availability(${name}) >= 50%`) }
}

/** The faults that are as bad as a crash of a group, each with the test of whether it is so for a service. */
function likeCrash(file, group: string) {
  const others = Object.keys(file.nodes).filter(other => other !== group)
  const links = { between: [group, ['clients', ...others]] }
  const isStateless = Object.values(file.services).some(({ stateful }) => stateful === false)
  const runsElsewhere = service => others.includes(service.on)
  const cuts = [{ partition: [[group], others] }, { 'one-way': { from: group, to: others } }]
  return [
    [{ pause: group }, always],
    [{ 'disk-stall': group }, () => !isStateless],
    [{ slow: group, factor: 1e6 }, always],
    [{ delay: { ...links, by: '1h' } }, always],
    [{ loss: { ...links, probability: '99.99%' } }, always],
    ...(others.length === 0 ? [] : cuts.map(cut => [cut, runsElsewhere])),
  ]
}

const always = () => true

/** The faults that are as bad as a partition among all members of a group. */
function likePartition(members: string[]) {
  const links = members.slice(1).map((member, i) => ({ between: [member, members.slice(0, i + 1)] }))
  return [
    [links.map(link => ({ delay: { ...link, by: '1h' } })), always],
    [links.map(link => ({ loss: { ...link, probability: '99.99%' } })), always],
  ]
}

export async function faultsAct(subject, chosen?: string): Promise<string[] | null> {
  const calm = calmFileOf(subject.file)
  if (calm.nodes === undefined || load(calm).scenario === null) return null
  const names = Object.keys(calm.services)
  const fileWith = effects => {
    const faults = [effects].flat().map((effect, i) => [`trouble${i}`, { at: '30s', for: '1h', ...effect }])
    return { ...calm, faults: Object.fromEntries(faults) }
  }

  /** The services whose target gets this verdict. */
  async function judged(file, verdict: string): Promise<string[]> {
    const { expectations } = await subject.run(file, { trials: 3, seed: 'short', trialsOnly: true })
    return names.filter((_, i) => expectations[i].verdict === verdict)
  }

  /** The services that pass with a fault, and that no doubt about it keeps open. */
  const group = chosen ?? diceOf(subject.file.name, 0).pick(...Object.keys(calm.nodes))
  const members = Array.from({ length: calm.nodes[group].count ?? 1 }, (_, i) => `${group}-${i + 1}`)
  const comparisons = [[{ crash: group }, likeCrash(calm, group)]]
  if (members.length > 1) comparisons.push([{ partition: members }, likePartition(members)])
  let findings = null
  for (const [known, others] of comparisons) {
    const struck = await judged(fileWith(known), 'fail')
    if (struck.length === 0) continue
    findings ??= []
    for (const [effect, isFatalTo] of others) {
      const file = fileWith(effect)
      const wrong = (await judged(file, 'pass')).find(name => struck.includes(name) && isFatalTo(calm.services[name]))
      if (wrong)
        findings.push(`${wrong} needs ${group}, and passes with ${JSON.stringify(effect)}: ${JSON.stringify(file)}`)
    }
  }
  return findings
}
