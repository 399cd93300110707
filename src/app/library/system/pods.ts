import { inPlural } from '../../../base/diagnostics/index.js'
import type { PodSet, Scenario } from '../../../scenario/index.js'

const CONTROLLERS: Readonly<Record<PodSet['kind'], string>> = {
  deployment: 'Deployment',
  'replica-set': 'ReplicaSet',
  'stateful-set': 'StatefulSet',
}

/** The lines of a service's card on its set of pods: its kind, and what can keep its pods from being replaced. */
export function podDetailsOf({ kubernetes, nodes }: Scenario, set: PodSet): (string | undefined)[] {
  const { volume, apart, spread = [] } = set
  const { controlPlane } = kubernetes!
  const groups = [...new Set(controlPlane?.nodes.map(n => nodes[n].group))]
  return [
    `${CONTROLLERS[set.kind]} ${set.id}`,
    volume && `volumes bound to a ${volume.over}`,
    set.attaches && 'one volume, attached to one node',
    apart?.required && `one pod in a ${apart.required.over}`,
    apart?.preferred && `prefers different ${apart.preferred.over}s`,
    ...spread.map(({ over, maxSkew, required }) =>
      required
        ? maxSkew === 1
          ? `spread evenly over ${inPlural(over)}`
          : `${inPlural(over)} differ by up to ${maxSkew} pods`
        : `prefers a spread over ${inPlural(over)}`,
    ),
    controlPlane && `control plane on ${groups.length === 1 ? groups[0] : `${controlPlane.nodes.length} nodes`}`,
  ]
}
