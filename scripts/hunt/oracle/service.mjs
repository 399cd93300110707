import { Standby } from './standby.mjs'
import { hoursOf } from './values.mjs'

const bitsIn = set => set.toString(2).replaceAll('0', '').length
const neededOf = (needs, count) => ({ any: 1, all: count, majority: Math.floor(count / 2) + 1 })[needs] ?? needs

/**
 * For each set of members that are down, as bits: the chance that every shard is served. With random placement each
 * shard has one of all sets of replicas, so that is (1 − share of the broken sets) to the power of the shards.
 */
function shardTable({ shards, replicas, needs, placement }, count) {
  const all = Array.from({ length: 2 ** count }, (_, set) => set)
  const sets =
    placement === 'fixed'
      ? Array.from({ length: count / replicas }, (_, group) => (2 ** replicas - 1) << (group * replicas))
      : all.filter(set => bitsIn(set) === replicas)
  return all.map(down => {
    const broken = sets.filter(set => bitsIn(set & ~down) < neededOf(needs, replicas)).length / sets.length
    return placement === 'fixed' ? Number(broken === 0) : (1 - broken) ** shards
  })
}

/** A system is built again for each first year, and a table takes far longer than such a year. */
const tables = new WeakMap()

function tableOf(written, count) {
  if (!tables.has(written)) tables.set(written, shardTable(written, count))
  return tables.get(written)
}

export class Service {
  /** The chance that it is up. Only the placement of shards makes that neither 0 nor 1. */
  up = 1
  /** The share of requests that succeed while it is up. */
  succeeding = 1

  constructor(world, written, { members, dependencies, faults }) {
    Object.assign(this, { clock: world.clock, members, dependencies, faults, isNested: written.of !== undefined })
    this.needed = neededOf(written.needs ?? 'any', members.length)
    this.table = written.shards === undefined ? null : tableOf(written, members.length)
    this.standby = written.standby === undefined ? null : new Standby(world, written.standby, members, this.isNested)
    this.acks = written.replication?.acks ?? 1
    this.fallBack = hoursOf(written.replication?.['fall-back']) || Infinity
    this.nextFallBack = world.clock.timer(() => {})
  }

  get isUp() {
    return this.up > 0.5
  }

  settle() {
    let [upCount, downSet, succeeding] = [0, 0, 0]
    for (let i = 0; i < this.members.length; i++) {
      const member = this.members[i]
      if (member.isUp) upCount++
      else downSet |= 1 << i
      if (this.isNested && member.isUp) succeeding += member.succeeding
    }
    this.succeeding = this.isNested && upCount > 0 ? succeeding / upCount : 1
    if (this.standby !== null) this.#settleStandby(upCount)
    else this.up = this.table === null ? Number(upCount >= this.needed) : this.table[downSet]
    for (const other of this.dependencies) {
      this.up *= other.up
      this.succeeding *= other.succeeding
    }
    for (const { isOn, failedShare } of this.faults) {
      if (isOn && failedShare === 1) this.up = 0
      else if (isOn) this.succeeding *= 1 - failedShare
    }
  }

  #settleStandby(upCount) {
    this.standby.settle()
    const { state, active, dormancy } = this.standby
    this.up = Number(state === 'serving' && !(upCount < this.acks && this.#waitsForReplica()))
    if (this.isNested) this.succeeding = active.succeeding
    if (dormancy === 1) return
    for (const member of this.members) {
      if (member === active || member.isWarned) continue
      for (const node of this.isNested ? member.members : [member]) node.nextSpeed *= dormancy
    }
  }

  /** Writes wait for a replica that is down until it has been down for the time `fall-back`. */
  #waitsForReplica() {
    const ends = this.members.filter(node => !node.isUp).map(node => node.downSince + this.fallBack)
    const coming = ends.filter(end => end > this.clock.now)
    this.nextFallBack.at = Math.min(...coming)
    return coming.length > 0
  }
}
