/** Shorter, rarer and smaller failures of nodes and domains, and faults of the file. */

import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { inPercent } from '../../base/units/index.js'
import type { CausingFault } from '../../results/index.js'
import { readLabel, withoutColon } from '../../results/stored-text/index.js'
import type { ClusterNode, Domain, FailureMode, Fault, Repair, Scenario, Service } from '../../scenario/index.js'
import { type FailureName, failingLess, halved, namesIn, repairingFaster } from './instructions.js'
import type { Setting } from './settings.js'

/** A fault of the file, or the same failure mode of some nodes or domains. */
export type Failure = FailureName & { readonly written: readonly (Fault | FailureMode)[] }

/** A large system has thousands of causes, and as many nodes. */
const partsById = new WeakMap<readonly (ClusterNode | Domain)[], Map<string, ClusterNode | Domain>>()

function partNamed<Part extends ClusterNode | Domain>(parts: readonly Part[], id: string): Part | undefined {
  if (!partsById.has(parts)) partsById.set(parts, new Map(parts.map(part => [part.id, part])))
  return partsById.get(parts)!.get(id) as Part | undefined
}

export const nodeNamed = ({ nodes }: Scenario, id: string): ClusterNode | undefined => partNamed(nodes, id)

/** Null for a cause that the file does not state, such as a stall of a disk. */
export function failureOf(
  { faults, nodes, domains }: Scenario,
  ids: readonly string[],
  cause: CausingFault,
): Failure | null {
  const fault = faults.find(({ id }) => id === ids[0])
  if (fault !== undefined) return { of: 'fault', family: fault.id, written: [fault] }
  const { strikes, parts, kind, name } = cause
  if (strikes !== 'node' && strikes !== 'domain') return null
  const owners: readonly (ClusterNode | Domain)[] = strikes === 'node' ? nodes : domains
  const written = parts.flatMap(id => partNamed(owners, id)?.failures ?? []).filter(mode => mode.name === name)
  return written.length === 0 ? null : { of: strikes, family: `${kind}: ${name}`, written }
}

/** The mean without a wait for a page, which no faster repair shortens. */
export function lengthOf(written: Fault | FailureMode): number {
  const steps = (repair: Repair): number[] => [repair.detect, repair.diagnose, repair.repair, repair.restore].map(mean)
  if (written.repair === undefined) return mean((written as Fault).duration)
  return sum(steps(written.repair).slice(written.page === undefined ? 0 : 1))
}

/** What several parts with such a failure are called. */
export function pluralsOf({ of, written }: Failure): string[] {
  if (of !== 'node') return [of === 'fault' ? 'incidents' : 'kinds of domains']
  return [...(written.length === 1 ? ['nodes'] : []), 'groups of nodes']
}

/** A repair is not worth halving if it is a smaller part of the outage than this, as a restart of 100ms before a boot is. */
const LEAST_PART = 0.1

/** @param boot the mean time that follows the repair */
export function failureSettings(failure: Failure, isRelease: boolean, boot: number): Setting[] {
  const { of, family, written } = failure
  const lengths = written.map(lengthOf)
  const named = { names: namesIn(failure) }
  const what = withoutColon(family)
  const part = { name: readLabel(family)?.part ?? family, plurals: isRelease ? ['releases'] : pluralsOf(failure) }
  const shorter: Setting = {
    ...named,
    kind: isRelease ? 'rollback' : of === 'fault' ? 'delay' : 'down',
    what: `${what} repaired in half the time`,
    instruction: repairingFaster(failure, lengths, isRelease),
    together: {
      ...part,
      instruction: (parts, withFigures) =>
        isRelease
          ? `Roll back ${parts} ${withFigures ? halved(lengths[0]) : 'in half the time'}`
          : `Halve the ${of === 'fault' ? 'length' : 'repair time'} of ${parts}`,
    },
    edits: draft => draft.timing(family, 'down', 0.5),
  }
  const rarer: Setting = {
    ...named,
    kind: 'up',
    what: `${what} half as often`,
    instruction: failingLess(failure),
    together: {
      ...part,
      instruction: parts => `Make ${parts} ${of === 'fault' && !isRelease ? 'happen' : 'fail'} half as often`,
    },
    edits: draft => draft.timing(family, 'up', 2),
  }
  return [
    ...(lengths[0] >= LEAST_PART * boot ? [shorter] : []),
    // The dates of planned work are a decision that was already taken.
    ...((written[0] as Fault).planned ? [] : [rarer]),
    ...(of === 'fault' ? smallerIncidents(written[0] as Fault, isRelease) : []),
  ]
}

/** Halves the time to detect a fault that has phases. A release can also begin with fewer users, which other faults cannot. */
export function smallerIncidents({ id, repair, effect }: Fault, isRelease: boolean): Setting[] {
  const part = { name: id, plurals: [isRelease ? 'releases' : 'incidents'] }
  const settings: Setting[] = []
  if (repair !== undefined && mean(repair.detect) > 0) {
    settings.push({
      kind: 'detect',
      what: `${id} detected in half the time`,
      names: [id],
      instruction: `Detect ${id} ${halved(mean(repair.detect))}`,
      together: { ...part, instruction: parts => `Detect ${parts} in half the time` },
      edits: draft => draft.halving(id, 'detect'),
    })
  }
  if (effect.kind === 'errors' && isRelease) {
    const share = `${inPercent(effect.share / 2)}% of requests`
    settings.push({
      kind: 'canary',
      what: `${id} fails half the share`,
      names: [id],
      instruction: `Limit ${id} to ${share} by a canary`,
      together: {
        ...part,
        instruction: (parts, withFigures) =>
          `Limit ${parts} to ${withFigures ? share : 'half as many requests'} by canaries`,
      },
      edits: draft => draft.halving(id, 'share'),
    })
  }
  return settings
}

export function fasterRestore({ id, backup }: Service): Setting[] {
  if (backup === undefined) return []
  return [
    {
      kind: 'restore',
      what: `${id}: restored in half the time`,
      names: [id],
      instruction: `Restore the backup of ${id} ${halved(mean(backup.restore))}`,
      together: {
        name: id,
        plurals: ['services'],
        instruction: parts => `Restore the backups of ${parts} in half the time`,
      },
      edits: draft => draft.scaling([['services', id, 'backup', 'restore']], 0.5),
    },
  ]
}

/** Rolling restarts and drains of nodes that take fewer members at once, or for less time. */
export function operationSettings({ restarts = [], kubernetes }: Scenario, id: string): Setting[] {
  const drain = kubernetes?.orders.find(order => order.id === id)?.order
  const found = drain?.kind === 'drain-nodes' ? drain : restarts.find(restart => restart.id === id)
  if (found === undefined) return []
  const path = ['operations', id, found === drain ? 'drain-nodes' : 'restart']
  const singly: Setting = {
    kind: 'canary',
    what: `${id}: one at a time`,
    names: [id],
    instruction: `Let ${id} take one member at a time instead of ${found.atOnce}`,
    edits: () => [{ path: [...path, 'at-once'], value: '1' }],
  }
  const sooner: Setting = {
    kind: 'delay',
    what: `${id}: down for half the time`,
    names: [id],
    instruction: `Let ${id} bring each member back ${halved(mean(found.down))}`,
    edits: draft => draft.scaling([[...path, 'down']], 0.5),
  }
  return found.atOnce > 1 ? [singly, sooner] : [sooner]
}
