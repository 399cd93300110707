/** Where the preset `mysql` differs from a plain standby with `replication`. */
import { SECOND } from '../../base/units/index.js'
import type { Service } from './services.js'

const isMysql = ({ replication }: Service): boolean => replication?.preset === 'mysql'

/** Whether a tool or a person promotes the members of a standby, so that none promotes itself behind a partition. */
export const isPromotedFromOutside = isMysql

/** The default of `SOURCE_CONNECT_RETRY`, which `SHOW REPLICA STATUS` calls `Connect_Retry`. */
const CONNECT_RETRY = 60 * SECOND

/** The time between the attempts of a replica to connect to a primary that has stopped; 0 if it connects at once. */
export const reconnectIntervalOf = (service: Service): number => (isMysql(service) ? CONNECT_RETRY : 0)
