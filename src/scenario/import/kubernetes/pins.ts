/** The rules that bind the pods of a workload to certain nodes. */
import type { ImportPlace } from '../place.js'
import type { ImportedUnit, System } from '../system.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import { type PodRules, REQUIRED } from './scheduling.js'

/** A label of nodes, and the one value that it must have; null if the rule allows several. */
interface NodeRule {
  readonly key: string
  readonly label: string
  readonly value: string | null
  readonly place: ImportPlace
}

const HOSTNAME = 'kubernetes.io/hostname'
const ZONE = /^(topology|failure-domain\.beta)\.kubernetes\.io\/zone$/
/** The nodes of a draft are those that can run its images. */
const PLATFORM = /^(beta\.)?kubernetes\.io\/(os|arch)$/

function nodeRulesOf(pod: YamlField | undefined): NodeRule[] {
  const name = at(pod, 'nodeName')
  const selector = itemsAt(pod, 'nodeSelector')
  const affinity = itemsAt(pod, 'affinity', 'nodeAffinity').flatMap((rule): NodeRule[] => {
    const key = 'nodeAffinity'
    const terms =
      rule.key === REQUIRED
        ? itemsAt(rule, 'nodeSelectorTerms')
        : rule.inner.flatMap(one => at(one, 'preference') ?? [])
    const expressions = terms.flatMap(term => [...itemsAt(term, 'matchExpressions'), ...itemsAt(term, 'matchFields')])
    // A node must fit any one of the terms, and all expressions of that term.
    const binds = rule.key === REQUIRED && terms.length === 1
    return expressions.map(expression => {
      const values = itemsAt(expression, 'values')
      const isSingle = binds && textAt(expression, 'operator') === 'In' && values.length === 1
      return { key, label: textAt(expression, 'key'), value: isSingle ? values[0].text : null, place: expression.place }
    })
  })
  return [
    ...(name?.text ? [{ key: name.key, label: HOSTNAME, value: name.text, place: name.place }] : []),
    ...selector.map(({ key, text, place }) => ({ key: 'nodeSelector', label: key, value: text, place })),
    ...affinity,
  ]
}

/** The one host or zone that the pods are bound to. Other rules are listed. */
export function pinsOf(
  system: System,
  pod: YamlField | undefined,
  { settings }: PodRules,
  isDaemon = false,
): Pick<ImportedUnit, 'pinnedTo' | 'pinnedZone'> {
  const rules = nodeRulesOf(pod).filter(({ label }) => !PLATFORM.test(label))
  // The scenario refuses pods that must be apart, and have only one place.
  const spreads = settings.filter(({ key }) => key === 'anti-affinity' || key === 'topology-spread')
  // A DaemonSet has as many pods as the whole cluster has nodes.
  const single = isDaemon ? [] : rules.filter(({ value }) => value !== null)
  const host = spreads.every(({ value }) => value === 'preferred')
    ? single.find(({ label }) => label === HOSTNAME)
    : undefined
  const zone = spreads.every(({ value }) => typeof value === 'string')
    ? single.find(({ label }) => ZONE.test(label))
    : undefined
  for (const { key, place } of rules.filter(rule => rule !== host && rule !== zone))
    system.omit(place, `\`${key}\` is not modelled; here the pods may run on any node`)
  return { pinnedTo: host?.value ?? undefined, pinnedZone: zone?.value ?? undefined }
}
