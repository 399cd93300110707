/** How long a master runs on after SIGTERM (`prepareForShutdown` and `isReadyToShutdown` in server.c). */
import { uniform } from '../../../../base/distributions/index.js'
import { pow } from '../../../../base/numerics/index.js'
import { MILLISECOND, SECOND } from '../../../../base/units/index.js'
import { HELLO_PERIOD, type SentinelConfig } from './config.js'
import type { Out } from './messages.js'
import type { Server } from './server.js'

/** The period of `serverCron`, which alone ends the process. */
const CRON = 100 * MILLISECOND

/**
 * A master exits once its replicas have acknowledged all writes, which each does once a second. Those of an idle master
 * are the hellos of the sentinels. It does not wait if none has come since the oldest acknowledgement.
 */
export function drawShutdown({ sentinels }: SentinelConfig, { fresh }: Server, out: Out): number {
  const noticed = out.draw('shutdown', uniform(0, CRON))
  const replicas = fresh.filter(left => left > 0)
  if (replicas.length === 0) return noticed
  const acks = replicas.map(() => out.draw('shutdown', uniform(0, SECOND)))
  const oldest = SECOND - Math.min(...acks)
  const isReady = out.draw('shutdown', uniform(0, 1)) < pow(1 - oldest / HELLO_PERIOD, sentinels.length)
  return noticed + (isReady ? 0 : Math.ceil(Math.max(...acks) / CRON) * CRON)
}
