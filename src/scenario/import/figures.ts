import { type PlaceholderName, placeholders } from '../../base/diagnostics/index.js'
import { guess, type OutputEntry } from './entry.js'

type NameWithValue = {
  [Name in PlaceholderName]: (typeof placeholders)[Name]['value'] extends null ? never : Name
}[PlaceholderName]

function figure(name: NameWithValue, key: string): OutputEntry {
  const { value, about } = placeholders[name]
  return { ...guess(key, value, about), name }
}

/** The keys of the placeholders that parts of one kind share, so that each is filled in once. */
export const figures = {
  zoneMtbf: figure('zone-mtbf', 'mtbf'),
  zoneRepair: figure('zone-mttr', 'mttr'),
  hostMtbf: figure('host-mtbf', 'mtbf'),
  nodeMtbf: figure('node-mtbf', 'mtbf'),
  serverMtbf: figure('server-mtbf', 'mtbf'),
  repair: figure('machine-mttr', 'mttr'),
  lostNode: figure('delete-lost-node', 'delete-lost-node'),
  exit: figure('container-mtbf', 'mtbf'),
  hang: figure('hang-mtbf', 'mtbf'),
  start: figure('container-start', 'start'),
  boot: figure('container-boot', 'boot'),
  notice: figure('hang-detect', 'detect'),
  restart: figure('manual-restart', 'repair'),
  replace: figure('swarm-replace', 'repair'),
  instanceMtbf: figure('instance-mtbf', 'mtbf'),
  instanceRepair: figure('instance-mttr', 'mttr'),
  storeMtbf: figure('store-mtbf', 'mtbf'),
  storeRepair: figure('store-mttr', 'mttr'),
  provider: figure('provider-availability', 'availability'),
  concurrency: figure('concurrency', 'concurrency'),
  callTime: figure('call-time', 'service'),
  callTimeout: figure('call-timeout', 'timeout'),
  manualFailover: figure('manual-failover', 'manual'),
  promotion: figure('promotion', 'promotion'),
} as const
