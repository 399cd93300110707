/** Changes to a scenario file that make a loss of data less likely. */

import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { type AdvisedChange, demandsGood, isProven, type SolvedDurability, withMetric } from '../../results/index.js'
import { type Draft, isProtocol, type ReadDraft, type Scenario, storedDataOf } from '../../scenario/index.js'
import { lossOf, Model } from '../model/index.js'
import { mayTickForData } from './checked-targets.js'
import { addingNodes, halved } from './instructions.js'
import { shardChanges } from './shard-changes.js'

/** A change, which is only worked out if it is tried. Changes of one `kind` may follow each other. */
interface Option {
  readonly kind: string
  readonly instruction: string
  readonly names: readonly string[]
  read(): ReadDraft | null
}

interface Tried extends ReadDraft {
  readonly kind: string
  readonly change: AdvisedChange
}

const MOST_STEPS = 4
/** After the first step, only so many of its best kinds are tried again. */
const MOST_KINDS = 2
/** The nodes of all scenarios that one search reads, and the multiplications for each of them. */
const MOST = { nodes: 50_000, work: 1.5e8 }
/** An estimate is marked if its upper bound is more than this factor above it. */
const ROUGH = 1.25
/** A change must remove this share of the losses. */
const NOTABLE = 0.05

/** Adds advice if the estimate misses a target on the durability of service `s`. */
export function withDurabilityAdvice(
  solved: SolvedDurability,
  scenario: Scenario,
  s: number,
  draft: Draft | null,
): SolvedDurability {
  const before = solved.loss.value
  const targets = withMetric(scenario.expectations, 'durability', scenario.services[s].id).filter(demandsGood)
  const isMet = (loss: number): boolean =>
    targets.every(({ op, threshold }) => isProven({ unit: 'unavailability', op, threshold }, loss))
  if (draft === null || isMet(before)) return solved
  let nodesLeft = MOST.nodes
  const tried = (from: ReadDraft, loss: number, kinds?: readonly string[]): Tried[] =>
    optionsOf(from, s)
      .flatMap(({ kind, instruction, names, read }): Tried[] => {
        if (kinds?.includes(kind) === false) return []
        nodesLeft -= from.scenario.nodes.length
        const after = nodesLeft < 0 ? null : read()
        const found = after && lossOf(new Model(after.scenario), s, MOST.work)
        if (after === null || found === null || typeof found === 'string' || found.value > (1 - NOTABLE) * loss)
          return []
        const change = {
          instruction,
          names,
          unavailability: found.value,
          meets: isMet(found.high) && mayTickForData(scenario, s, 'durability'),
          ...(found.high > ROUGH * found.value && { isEstimate: true as const }),
          edits: after.draft.edits,
        }
        return [{ ...after, kind, change }]
      })
      .sort((a, b) => a.change.unavailability - b.change.unavailability)
  const [first, ...others] = tried({ draft, scenario }, before)
  const kinds = [first, ...others].slice(0, MOST_KINDS).map(one => one?.kind)
  const steps: AdvisedChange[] = []
  for (let step: Tried | undefined = first; step !== undefined;) {
    const { change }: Tried = step
    steps.push(change)
    step =
      steps.length < MOST_STEPS && !isMet(change.unavailability)
        ? tried(step, change.unavailability, kinds)[0]
        : undefined
  }
  const truncated = nodesLeft < 0
  const why = steps.length > 0 ? '' : truncated ? 'the search reached its limit' : 'formulas find no change that helps'
  const target = Math.min(...targets.map(({ threshold }) => threshold))
  return { ...solved, advice: { target, before, steps, alternatives: others.map(one => one.change), truncated, why } }
}

function optionsOf(from: ReadDraft, s: number): Option[] {
  const { draft, scenario } = from
  const { id, sharding, members } = scenario.services[s]
  // A provider has no copies or rebuilds to change.
  if (members.length === 0) return []
  const placed = sharding === undefined ? [] : shardChanges(draft, scenario, s)
  return [
    ...placed.map(({ setting, instruction, names, ...after }) => ({
      kind: setting,
      instruction,
      names,
      read: () => after,
    })),
    ...(sharding === undefined ? furtherCopy(from, id) : []),
    ...moreParity(from, s),
    ...fasterRebuilds(from, s),
  ]
}

function furtherCopy({ draft, scenario }: ReadDraft, id: string): Option[] {
  const [group] = draft.groupsOf(id)
  const count = scenario.nodes.filter(node => node.group === group).length + 1
  const read = () => draft.withNode(group, id).reread()
  return [{ kind: 'node', instruction: addingNodes(group, 1, count), names: [group], read }]
}

/** One block of data becomes one of parity, which needs no further node. */
function moreParity({ draft, scenario }: ReadDraft, s: number): Option[] {
  const service = scenario.services[s]
  const { replicas, needs } = storedDataOf(service)!.sharding
  if (needs === 1) return []
  const instruction = `Code ${service.id} as ${needs - 1} of ${replicas} instead of ${needs} of ${replicas}`
  const { sharding, redundancy } = service
  const isByNeeds = !isProtocol(redundancy) && (sharding ?? redundancy).needs === needs
  const read = (): ReadDraft | null => {
    const byNeeds = isByNeeds ? draft.withNeeds(service.id, needs - 1).reread() : null
    if (byNeeds?.scenario.services[s].storage?.rebuildFrom === needs - 1) return byNeeds
    return draft.withEdits([{ path: ['services', service.id, 'rebuild-from'], value: `${needs - 1}` }])
  }
  return [{ kind: 'parity', instruction, names: [service.id], read }]
}

function fasterRebuilds({ draft, scenario }: ReadDraft, s: number): Option[] {
  const { nodes, domains, faults, crews = [] } = scenario
  const modes = [
    ...scenario.services[s].storage!.holders.flatMap(n =>
      nodes[n].failures.map(mode => ({ owner: nodes[n].group, mode })),
    ),
    ...domains.flatMap(({ kind, failures }) => failures.map(mode => ({ owner: kind, mode }))),
  ].filter(({ mode }) => mode.erases)
  const families = [...new Map(modes.map(one => [`${one.owner}: ${one.mode.name}`, one]))]
  const faster = (family: string, what: string, names: string[], length: number): Option => ({
    kind: family,
    instruction: `Rebuild ${what} ${halved(length)}`,
    names,
    read: () => draft.withEdits(draft.timing(family, 'down', 0.5)),
  })
  const erasing = faults.filter(({ erases }) => erases)
  const used = new Set([...modes.map(({ mode }) => mode.crew), ...erasing.map(({ crew }) => crew)])
  return [
    ...families.map(([family, { owner, mode }]) => {
      const { detect, diagnose, repair, restore } = mode.repair
      const what = mode.name === 'erase' ? owner : `${owner} (${mode.name})`
      return faster(family, what, [owner, mode.name], sum([detect, diagnose, repair, restore].map(mean)))
    }),
    ...erasing.map(({ id, duration }) => faster(id, `after ${id}`, [id], mean(duration))),
    ...crews.flatMap(({ id, count }, c): Option[] => {
      const instruction = `Let ${id} do ${count + 1} rebuilds at once instead of ${count}`
      const read = () => draft.withEdits([{ path: ['crews', id, 'count'], value: `${count + 1}` }])
      return used.has(c) ? [{ kind: `crew ${id}`, instruction, names: [id], read }] : []
    }),
  ]
}
