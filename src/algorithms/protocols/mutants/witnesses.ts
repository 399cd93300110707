import { majority } from '../../quorum/index.js'
import { firstMembers, isWitness, type MultiPaxosConfig, unsafeQuorums } from '../paxos/multi/config.js'
import { multiPaxos } from '../paxos/multi/multi-paxos.js'
import { majorities } from '../paxos/quorums.js'
import { mutate } from './mutant.js'
import { configured } from './wrappers.js'

/** Elections count the witnesses, and writes proceed as if the group had none. */
function tooFew(config: MultiPaxosConfig): MultiPaxosConfig {
  const members = firstMembers(config)
  const accept = majority(members.filter(member => !isWitness(config, member)))
  return { ...config, quorums: { prepare: majority(members), accept } }
}

const countingAll = configured(multiPaxos, config => ({ ...config, quorums: majorities(firstMembers(config)) }))

/** Multi-Paxos with members that vote and hold no data. */
export const witnessMutants = mutate(multiPaxos, [
  {
    id: 'mpaxos-data-majority',
    rule: 'a majority of the members that hold data chooses a value',
    needs: { text: 'enough witnesses, such as 2 of 5 members', met: config => unsafeQuorums(tooFew(config)) !== null },
    ...configured(multiPaxos, tooFew),
  },
  {
    id: 'mpaxos-witness-accepts',
    rule: 'witnesses accept values that they do not store',
    needs: { text: 'witnesses', met: ({ witnesses = [] }) => witnesses.length > 0 },
    ...countingAll,
    step(config, state, input, out) {
      countingAll.step(config, state, input, out)
      if (input.kind !== 'message' || input.message.type !== 'heartbeat' || !isWitness(config, state.self)) return
      const { ballot, last } = input.message
      if (ballot >= state.promised) out.send(input.from, { type: 'accepted', ballot, slot: 1, last })
    },
  },
])
