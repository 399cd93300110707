import { canonicalPolicy } from '../../algorithms/balancers/index.js'
import { suggest } from '../../base/diagnostics/index.js'
import type { ComparedAxis, Note } from '../../results/index.js'
import type { Scenario, Service } from '../../scenario/index.js'
import { type MapTree, type Patch, policyChange, policyWritten, readList } from '../../scenario/variants/index.js'
import { CannotCompare, type ComparisonInput } from './request.js'

/** The policies of `--balancers`, each under the name that was typed; none without that option. */
export function balancerAxes(input: ComparisonInput): (ComparedAxis & { readonly patches: readonly Patch[] })[] {
  const { files, request } = input
  if (request.balancers === undefined) return []
  if (files.length > 1)
    throw new CannotCompare('--balancers takes a single scenario', 'compare other settings beside it with --vary')
  const service = balancedService(files[0].scenario, request.service)
  const values = input.read(`--balancers ${request.balancers}`, readList)
  const labels = values.map(({ text }) => text)
  if (labels.length < 2) {
    throw new CannotCompare(
      '--balancers needs two or more policies',
      'write --balancers "round-robin,least-connections"',
    )
  }
  for (const label of labels) {
    const first = labels.find(other => canonicalPolicy(other) === canonicalPolicy(label))
    if (first === label) continue
    const ofWeights = `; both follow the weights of the file, so compare two variants, of which one has ${weightsLine(files[0].scenario, service)}`
    const help = `leave one out${labels.includes(WEIGHTED) && canonicalPolicy(label) === 'round-robin' ? ofWeights : ''}`
    throw new CannotCompare(`\`${first}\` and \`${label}\` are the same policy`, help)
  }
  const patches = values.map(({ text, tree }) => ({
    name: text,
    changes: [policyChange(files[0].original.tree, service, tree)],
  }))
  return [{ name: patches[0].changes[0].key, labels, numbers: null, unit: '', patches }]
}

const WEIGHTED = 'weighted-round-robin'

/** An example of weights, in which the fastest group of a service gets requests in proportion to its speed. */
function weightsLine({ services, nodes }: Scenario, id: string): string {
  const members = services.find(service => service.id === id)!.members.map(n => nodes[n])
  const [fastest, ...others] = members.sort((a, b) => b.speed - a.speed)
  const weight = Math.max(2, Math.round(fastest.speed / (others.at(-1) ?? fastest).speed))
  const name = others.some(({ group }) => group !== fastest.group) ? fastest.group : fastest.id
  return `\`balancer: { policy: { round-robin: { servers: { ${name}: { weight: ${weight} } } } } }\``
}

function hasEqualWeights({ balancer }: Service): boolean {
  if (balancer === null) return false
  const { config } = balancer
  return new Set('policy' in config ? config.weights : config.config.servers.map(({ weight }) => weight)).size <= 1
}

/** Without weights, a variant that asks for weighted round robin has the figures of the plain one under another name. */
export function noteMissingWeights(
  variants: readonly { readonly tree: MapTree; readonly scenario: Scenario }[],
): Note[] {
  for (const { tree, scenario } of variants) {
    const lacking = scenario.services.find(
      service => policyWritten(tree, service.id) === WEIGHTED && hasEqualWeights(service),
    )
    if (lacking === undefined) continue
    const message = `${WEIGHTED} is plain round robin here, because the members of ${lacking.id} have equal weights; write yours as in ${weightsLine(scenario, lacking.id)}`
    return [{ code: 'R552', severity: 'warning', message }]
  }
  return []
}

/**
 * The service whose balancer `--balancers` replaces.
 *
 * @throws CannotCompare
 */
export function balancedService({ services, workloads }: Scenario, chosen: string | undefined): string {
  const ids = services.map(({ id }) => id)
  if (chosen !== undefined && !ids.includes(chosen)) {
    const meant = suggest(chosen, ids)
    throw new CannotCompare(`there is no service \`${chosen}\``, meant === null ? '' : `did you mean \`${meant}\`?`)
  }
  const named = services.filter(({ id }) => id === (chosen ?? id))
  const loaded = named.filter(service => workloads.some(load => services[load.service] === service))
  if (loaded.length === 0) {
    const to = (named.findLast(({ members }) => members.length > 1) ?? named.at(-1))?.id ?? 'shop'
    const load = `users: { to: ${to}, arrivals: 100/s, service: { exponential: 10ms } }`
    throw new CannotCompare(
      `balancers differ only in requests, and ${chosen === undefined ? 'the scenario has' : `\`${chosen}\` gets`} none`,
      workloads.length === 0 ? `add this line to the file: workload: { ${load} }` : `add a workload with \`to: ${to}\``,
    )
  }
  const balanced = loaded.filter(({ balancer }) => balancer !== null)
  if (balanced.length === 0) {
    throw new CannotCompare(
      `\`${loaded[0].id}\` has no balancer, because its protocol decides which member answers`,
      'send the workload to a service with `needs`',
    )
  }
  const choosing = balanced.length === 1 ? balanced : balanced.filter(({ members }) => members.length > 1)
  if (choosing.length === 1) return choosing[0].id
  const options = (choosing.length === 0 ? balanced : choosing).map(({ id }) => `--service ${id}`)
  throw new CannotCompare('several services get requests, and each has a balancer', `add ${options.join(' or ')}`)
}
