import { guess, type OutputEntry } from './entry.js'

const figure = (name: string, key: string, value: string, note: string): OutputEntry => ({
  ...guess(key, value, note),
  name,
})

/** Placeholders that parts of one kind share, so that each is filled in once. Users' files refer to these names, so they stay. */
export const figures = {
  zoneMtbf: figure('zone-mtbf', 'mtbf', '2y', 'between outages of a zone'),
  zoneRepair: figure('zone-mttr', 'mttr', '2h', 'until a zone is back'),
  hostMtbf: figure('host-mtbf', 'mtbf', '180d', 'between failures of a host'),
  nodeMtbf: figure('node-mtbf', 'mtbf', '90d', 'between failures of a node'),
  serverMtbf: figure('server-mtbf', 'mtbf', '60d', 'between failures of a server'),
  repair: figure('machine-mttr', 'mttr', '30m', 'until a machine is back'),
  exit: figure('container-mtbf', 'mtbf', '30d', 'between exits of a container'),
  hang: figure('hang-mtbf', 'mtbf', '180d', 'between hangs of a container'),
  start: figure('container-start', 'start', '5s', 'until a container listens'),
  boot: figure('container-boot', 'boot', '10s', 'until a container serves'),
  notice: figure('hang-detect', 'detect', '15m', 'to notice a hang without a healthcheck'),
  restart: figure('manual-restart', 'repair', '30m', 'until a person restarts it'),
  replace: figure('swarm-replace', 'repair', '30s', 'until Swarm has replaced it'),
  instanceMtbf: figure('instance-mtbf', 'mtbf', '30d', 'between failures of an instance'),
  instanceRepair: figure('instance-mttr', 'mttr', '10m', 'until an instance is back'),
  storeMtbf: figure('store-mtbf', 'mtbf', '90d', 'between failures of a store'),
  storeRepair: figure('store-mttr', 'mttr', '30m', 'until a store is back'),
  provider: figure('provider-availability', 'availability', '99.95%', 'of a provider'),
  manualFailover: figure('manual-failover', 'manual', '30m', 'until a person promotes a replica'),
  promotion: figure('promotion', 'promotion', '10s', 'until clients use the new primary'),
} as const
