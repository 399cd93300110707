import type { HistoryModel } from '../../../results/index.js'
import type { Operation } from '../operation.js'
import type { History } from '../reading/history.js'
import { counter } from './counter.js'
import type { Machine, Setting } from './machine.js'
import { queue } from './queue.js'
import { registers } from './registers.js'
import { sequences } from './sequences.js'
import { set } from './set.js'

const MACHINES: Readonly<Record<HistoryModel, (operations: readonly Operation[], setting: Setting) => Machine>> = {
  register: registers,
  'cas-register': registers,
  'multi-register': registers,
  lock: registers,
  append: sequences,
  queue,
  set,
  counter,
}

/** The machine for one independent part of a history. */
export function machineFor(history: History, part: readonly Operation[], kind: 'plain' | 'shortcuts'): Machine {
  const { model, initial, strings } = history
  return MACHINES[model](part, { initial, strings, shortcuts: kind === 'shortcuts' })
}
