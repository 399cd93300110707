import { entry, guess, type OutputEntry } from '../entry.js'
import { type System, vocabulary } from '../system.js'
import { count, oneOf, read, takenIfSet, type ValueForm } from '../values.js'
import { at, itemsAt, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import type { KubeObject } from './objects.js'

export const USUAL_ZONES = 3

export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution'

const known = vocabulary('podAffinity', 'nodeAffinityPolicy')

/** Keys of a set of pods, and what they ask of the cluster. */
export interface PodRules {
  readonly settings: readonly OutputEntry[]
  readonly machines: number
  /** 0 if zones do not matter. */
  readonly zones: number
}

export const joinedRules = (...all: PodRules[]): PodRules => ({
  settings: all.flatMap(({ settings }) => settings),
  machines: Math.max(0, ...all.map(({ machines }) => machines)),
  zones: Math.max(0, ...all.map(({ zones }) => zones)),
})

export type TopologyKind = 'nodes' | 'zones'

export const topologyOf = (key: string): TopologyKind | undefined =>
  /(^|\/)hostname$/.test(key) ? 'nodes' : /zone$/.test(key) ? 'zones' : undefined

/** Whether a label selector of a rule selects the pods that have the rule. */
export type IsOwn = (selector: YamlField | undefined) => boolean

/** @param byOperator where an operator prefers to keep the pods apart, beside the rules of `pod` */
export function antiAffinityOf(
  system: System,
  pod: YamlField | undefined,
  isOwn: IsOwn,
  replicas: number,
  byOperator?: TopologyKind,
): PodRules {
  skipOthers(system, at(pod, 'affinity'), 'podAntiAffinity nodeAffinity', known)
  const rules = at(pod, 'affinity', 'podAntiAffinity')
  skipOthers(system, rules, `${REQUIRED} ${PREFERRED}`, known)
  const widest = (terms: readonly YamlField[]): TopologyKind | undefined => {
    const all = terms.map(term => {
      const over = topologyOf(textAt(term, 'topologyKey'))
      if (!isOwn(at(term, 'labelSelector')))
        return void system.omit(term.place, 'anti-affinity to other workloads is not modelled')
      if (over === undefined)
        system.omit(term.place, 'this `topologyKey` is not modelled; the pods are kept on different nodes')
      return over ?? 'nodes'
    })
    return all.find(over => over === 'zones') ?? all.find(over => over === 'nodes')
  }
  const required = widest(itemsAt(rules, REQUIRED))
  const preferred = widest(itemsAt(rules, PREFERRED).flatMap(one => at(one, 'podAffinityTerm') ?? []))
  return keptApart(
    { required, preferred: preferred === 'zones' ? preferred : (byOperator ?? preferred) },
    replicas,
    rules,
  )
}

export function keptApart(
  { required, preferred }: { readonly required?: TopologyKind; readonly preferred?: TopologyKind },
  replicas: number,
  field: YamlField | undefined,
): PodRules {
  const rules = Object.entries({ required, preferred }).flatMap(([key, over]) => (over ? [entry(key, over)] : []))
  const isPlain = rules.length === 1 && rules[0].value === 'nodes'
  const value = isPlain ? (required ? 'true' : 'preferred') : rules
  return {
    settings: rules.length === 0 ? [] : [entry('anti-affinity', value, field?.place)],
    // A rolling update needs a free node for its first new pod.
    machines: required ? replicas + 1 : 0,
    zones: required === 'zones' ? Math.max(USUAL_ZONES, replicas) : preferred === 'zones' ? USUAL_ZONES : 0,
  }
}

const inWords = (...choices: string[]): ValueForm<string> => ({
  ...oneOf(...choices),
  print: choice => choice.replace(/(?<=.)[A-Z]/g, '-$&').toLowerCase(),
})

export function spreadOf(system: System, pod: YamlField | undefined, isOwn: IsOwn): PodRules {
  const own = itemsAt(pod, 'topologySpreadConstraints').flatMap(constraint => {
    const used = 'topologyKey labelSelector maxSkew whenUnsatisfiable minDomains nodeTaintsPolicy matchLabelKeys'
    skipOthers(system, constraint, used, known)
    const over = topologyOf(textAt(constraint, 'topologyKey'))
    if (over !== undefined && isOwn(at(constraint, 'labelSelector'))) return [{ constraint, over }]
    const why = over === undefined ? 'has a `topologyKey` that is not modelled' : 'does not select its own pods'
    system.omit(constraint.place, `this spread constraint ${why}`)
    return []
  })
  const items = own.map(({ constraint, over }) => {
    const revision = itemsAt(constraint, 'matchLabelKeys').find(({ text }) =>
      /^(pod-template|controller-revision)-hash$/.test(text),
    )
    const settings = [
      entry('over', over),
      ...takenIfSet('max-skew', at(constraint, 'maxSkew'), count, 1),
      ...takenIfSet(
        'when-unsatisfiable',
        at(constraint, 'whenUnsatisfiable'),
        inWords('DoNotSchedule', 'ScheduleAnyway'),
        'DoNotSchedule',
      ),
      ...takenIfSet('min-domains', at(constraint, 'minDomains'), count, 1),
      ...takenIfSet('node-taints-policy', at(constraint, 'nodeTaintsPolicy'), inWords('Honor', 'Ignore'), 'Ignore'),
      ...(revision === undefined ? [] : [entry('match-label-keys', revision.text, revision.place)]),
    ]
    return entry('-', settings, constraint.place)
  })
  const fewest = (topology: TopologyKind, usual: number): number =>
    Math.max(
      0,
      ...own
        .filter(({ over }) => over === topology)
        .map(({ constraint }) => Math.max(usual, Math.min(100, read(at(constraint, 'minDomains'), count, 1)))),
    )
  return {
    settings:
      items.length === 0 ? [] : [entry('topology-spread', items.length === 1 ? items[0].value : items, items[0].place)],
    machines: fewest('nodes', 0),
    zones: fewest('zones', USUAL_ZONES),
  }
}

/** The claims of a workload, and the objects among them. */
export function claimsOf(
  spec: YamlField | undefined,
  pod: YamlField,
  known: readonly KubeObject[],
): { readonly claims: YamlField[]; readonly objects: KubeObject[] } {
  const named = itemsAt(pod, 'volumes').flatMap(volume => at(volume, 'persistentVolumeClaim') ?? [])
  const objects = named.map(claim => known.find(({ name }) => name === textAt(claim, 'claimName')))
  const templates = itemsAt(spec, 'volumeClaimTemplates').map(one => at(one, 'spec') ?? one)
  return {
    claims: [...templates, ...named.map((claim, i) => objects[i]?.spec ?? claim)],
    objects: objects.flatMap(one => one ?? []),
  }
}

const VOLUMES = ['local', 'zonal', 'regional'] as const

/** The name of a storage class is only a hint, so the result is marked. The claim that binds most counts. */
export function volumeOf(claims: readonly YamlField[]): PodRules {
  const kindOf = (claim: YamlField): (typeof VOLUMES)[number] => {
    const name = textAt(claim, 'storageClassName') || textAt(claim, 'storageClass') || textAt(claim, 'class')
    if (/local|host-?path/.test(name)) return 'local'
    const isShared = itemsAt(claim, 'accessModes').some(({ text }) => text.endsWith('Many'))
    return isShared || /nfs|efs|file|ceph|longhorn|regional|zrs/.test(name) ? 'regional' : 'zonal'
  }
  const kind = VOLUMES.find(kind => claims.some(claim => kindOf(claim) === kind))
  if (kind === undefined) return joinedRules()
  const { place } = claims.find(claim => kindOf(claim) === kind)!
  const volume = guess('volume', kind, `or ${VOLUMES.filter(other => other !== kind).join(', or ')}`, place)
  const zones = kind === 'zonal' ? USUAL_ZONES : 0
  // A pod whose node is lost needs another one in its zone.
  return { settings: [{ ...volume, name: `${kind}-volumes`, group: `${kind} volumes` }], machines: 2 * zones, zones }
}
