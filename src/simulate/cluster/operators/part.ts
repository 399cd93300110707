import { OPERATE } from '../world/events.js'
import type { Part } from '../world/part.js'
import {
  answerOperator,
  findOrdersInProgress,
  forgetOrders,
  nextOperation,
  onOperate,
  scheduleOperations,
} from './operations.js'
import type { OperationState } from './state.js'

/** Orders that operators give to services and balancers. */
export const operators: Part = {
  name: 'operators',
  causes: ({ scenario }) => (scenario.operations ?? []).map(({ id }) => ({ id: `operations/${id}`, label: id })),
  state: ({ scenario }) => ({
    operations: (scenario.operations ?? []).map((): OperationState => ({ since: -1, asked: -1 })),
  }),
  events: { [OPERATE]: (world, event) => onOperate(world, event.target) },
  hooks: {
    release: scheduleOperations,
    processStopped: forgetOrders,
    replied: (world, _, id, reply) => answerOperator(world, id, reply),
    findLeadMoves: findOrdersInProgress,
    findBoundaries(world, { kind, index }, at) {
      if (kind === 'service') at.push(nextOperation(world, index))
    },
  },
}
