import { say, words } from '../../../../base/diagnostics/index.js'
import { constant } from '../../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../../base/units/index.js'
import type { BuiltInProtocol } from '../../built-in-protocol.js'
import { type Silence, waitsFor } from '../../failover.js'
import { releaseSetting } from '../../releases.js'
import { positiveIn } from '../../settings.js'
import { usualTraits } from '../../traits.js'
import { clientsLearnSetting } from '../clients.js'
import { firstPlaces } from '../members.js'
import { presets } from '../presets.js'
import { keepalivedReleases } from '../releases.js'
import { ADDRESS_OWNER, masterDown, type VrrpConfig, vrrp } from './vrrp.js'

const settings = {
  release: releaseSetting(keepalivedReleases),
  advert_int: {
    ...positiveIn(SECOND, '1s', 'time between advertisements of the master'),
    misspellings: ['heartbeat', 'interval'],
  },
  version: { is: 'count', default: 2, least: 2, most: 3, about: 'the version of VRRP' },
  priority: {
    is: 'numbers',
    default: null,
    least: 1,
    most: ADDRESS_OWNER,
    about: 'priorities by node or group, 100 by default; 255 owns the address, and takes it as soon as it starts',
  },
  nopreempt: { is: 'flag', default: false, about: 'whether a backup leaves the address to a master of lower priority' },
  preempt_delay: {
    is: 'duration',
    default: '0s',
    unit: SECOND,
    about: 'time for which a backup accepts a master of lower priority',
  },
  'clients-learn': clientsLearnSetting,
} as const

/** An advertisement has 8 bits for seconds in version 2, and 12 bits for hundredths in version 3. */
const unitOf = ({ version }: Pick<VrrpConfig, 'version'>): number => (version === 2 ? SECOND : 10 * MILLISECOND)

/** The backup with the highest priority acts first. */
function silence(config: VrrpConfig, factor: number): Silence {
  const [best, second = best] = [...config.priorities].sort((a, b) => b - a)
  const period = factor * config.interval
  return {
    timeout: constant(masterDown({ ...config, interval: period }, second)),
    period,
    watchers: config.members - 1,
  }
}

export const keepalivedDescriptor: BuiltInProtocol<VrrpConfig, typeof settings> = {
  protocol: vrrp,
  settings,
  traits: {
    ...usualTraits,
    roles: { leading: ['master'], choosing: [] },
    servesAlone: true,
    waits: config => [masterDown(config, 0), config.clientsLearn],
    orders: {},
    unclaimed: { 'one-leader': 'VRRP has no terms', 'one-at-a-time': 'each side of a partition has a master' },
  },
  title: 'keepalived',
  about: 'keepalived: a virtual address that moves by VRRP',
  preset: presets.keepalived,
  configure: (parsed, members) => ({
    members,
    interval: parsed.advert_int,
    version: parsed.version,
    priorities: firstPlaces(members).map(m => parsed.priority?.[m] ?? 100),
    preempt: !parsed.nopreempt,
    preemptDelay: parsed.preempt_delay,
    clientsLearn: parsed['clients-learn'],
  }),
  owners: config => ({
    detect: {
      setting: 'advert_int',
      value: config.interval,
      unit: unitOf(config),
      silence: factor => silence(config, factor),
    },
    learn: waitsFor('clients-learn', config.clientsLearn),
  }),
  doubts({ priorities }, { service }) {
    const owners = priorities.filter(priority => priority === ADDRESS_OWNER).length
    if (owners < 2) return []
    const message = say`${owners} routers of ${service} have priority 255, and keepalived lowers it to 254 when they meet`
    return [
      { code: 'S334', at: 'priority', message, help: [words('only one router can own the address; lower the others')] },
    ]
  },
  conflicts({ version, interval }) {
    const unit = unitOf({ version })
    const maximum = version === 2 ? 255 : 4095
    if (interval % unit === 0 && interval <= maximum * unit) return []
    const message = say`version ${version} of VRRP does not support this ${'advert_int'}`
    const help = [words('`version: 2` has whole seconds up to 255s, and `version: 3` has steps of 10ms up to 40.95s')]
    return [{ code: 'S260', at: 'advert_int', message, help }]
  },
}
