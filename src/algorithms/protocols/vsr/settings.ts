import {
  batchSetting,
  heartbeatSetting,
  many,
  manyOrNone,
  sessionsSetting,
  type ValuesOf,
  windowSetting,
} from '../settings.js'
import type { VsrConfig } from './config.js'

export const settings = {
  'view-timeout': {
    is: 'law',
    default: '150ms..300ms',
    about: 'time without a heartbeat after which a backup starts a view change',
    means: 'silence',
  },
  heartbeat: heartbeatSetting,
  members: { is: 'members', default: null, about: 'initial members; all by default' },
  redraw: {
    is: 'choice',
    of: ['each-reset', 'each-view'],
    default: 'each-reset',
    about: 'when a new timeout is drawn',
  },
  keeps: {
    is: 'choice',
    of: ['nothing', 'disk'],
    default: 'nothing',
    about: 'the data of a member after a crash',
  },
  recovery: {
    is: 'choice',
    of: ['crash-vector', 'liskov'],
    default: 'crash-vector',
    about: 'how a member without data recovers',
  },
  reads: {
    is: 'choice',
    of: ['log', 'lease'],
    default: 'log',
    about: 'how reads are confirmed: through the log, or by a lease',
  },
  'drift-bound': { is: 'drift', default: '1000ppm', about: 'maximum clock drift for which leases are safe' },
  batch: batchSetting,
  window: windowSetting,
  backlog: many(1024, 'maximum number of requests in progress at a leader; more are rejected'),
  sessions: sessionsSetting,
  'checkpoint-every': manyOrNone(0, 'number of operations between checkpoints; 0: no checkpoints'),
  'keep-entries': manyOrNone(0, 'number of entries before a checkpoint that are kept for slow members'),
} as const

export function configure(parsed: ValuesOf<typeof settings>, members: number): VsrConfig {
  const { heartbeat, members: voters, redraw, keeps, recovery, reads, batch, window, backlog, sessions } = parsed
  return {
    members,
    ...(voters !== null && { voters }),
    viewTimeout: parsed['view-timeout'],
    heartbeat,
    redraw,
    keeps,
    recovery,
    reads,
    driftBound: parsed['drift-bound'],
    batch,
    window,
    backlog,
    sessions,
    checkpointEvery: parsed['checkpoint-every'],
    keepEntries: parsed['keep-entries'],
  }
}
