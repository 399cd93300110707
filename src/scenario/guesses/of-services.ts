/** What people write for services before they have read the manual. */
import { protocolNames } from '../language/stores.js'
import { flowOf, printText } from '../text/print-tree.js'
import type { Tree } from '../text/tree.js'
import {
  amountIn,
  durationOr,
  type Guess,
  isNameIn,
  keysOf,
  type Lines,
  nodesOf,
  ofScalar,
  sectionOf,
  shareOr,
  type Written,
} from './guess.js'
import { durationIn } from './of-times.js'

function standbyFor({ text }: Written): Lines {
  if (/manual/i.test(text)) return { instead: 'standby: { manual: 30m }' }
  if (/cold|warm/i.test(text))
    return { instead: `standby: { promotion: 5m, dormancy: ${/cold/i.test(text) ? 0 : 30}% }` }
  return { instead: `standby: { promotion: ${durationOr(text, '30s')} }` }
}

function replicationFor({ text, parent }: Written): Lines {
  const keys = /^semi/i.test(text)
    ? 'acks: 2, fall-back: 10s'
    : `acks: ${/^sync/i.test(text) ? 2 : /^(majority|quorum)$/.test(text) ? 'majority' : 1}`
  const hasPrimary = keysOf(parent).some(key => key === 'standby' || key === 'protocol')
  return {
    instead: `replication: { ${keys} }`,
    ...(!hasPrimary && { note: 'with one primary, also write `standby: {}`' }),
  }
}

/** The dependencies of a service with further soft ones. */
function withSoft({ parent, tree }: Written): string {
  const itemsOf = (value?: Tree): string[] =>
    (value === undefined ? [] : value.kind === 'list' ? value.items : [value]).map(flowOf)
  return [...itemsOf(sectionOf(parent, 'depends-on')), ...itemsOf(tree).map(name => `{ ${name}: soft }`)].join(', ')
}

/** The number of members that `50%` stands for. */
function neededFor(written: Written): Lines | null {
  const group = sectionOf(sectionOf(written.root, 'nodes') ?? written.root, nodesOf(written))
  const count = Number(group && flowOf(sectionOf(group, 'count') ?? group))
  const needs = Math.ceil((count * Number(amountIn(written.text))) / 100)
  return needs >= 1 && needs <= count ? { instead: `needs: ${needs}` } : null
}

const PRODUCTS: Readonly<Record<string, string>> = {
  postgres: 'patroni',
  postgresql: 'patroni',
  redis: 'redis-sentinel',
}

/** The protocol or preset that a word names, such as `redis-sentinel` for `sentinel`. */
const protocolNamed = (word: string): string | undefined =>
  protocolNames.find(name => name === word || (word === 'sentinel' && name === 'redis-sentinel'))

export const ofServices: readonly Guess[] = [
  [
    /^services \S+ \S+$/,
    ({ key, tree, value }) => {
      const name = protocolNamed(key)
      if (name === undefined) return null
      return { instead: tree.kind === 'map' ? `protocol: { ${name}: ${value} }` : `protocol: ${name}` }
    },
  ],
  [/^services \S+ (standby|failover|failover-time|primary)$/, ofScalar(standbyFor)],
  [
    /^services \S+ standby (failover|failover-time|timeout|detector|detection)$/,
    ({ key, text }) =>
      durationOr(text, '') === ''
        ? null
        : { instead: key.startsWith('failover') ? `promotion: ${text}` : `detector: { timeout: ${text} }` },
  ],
  [
    /^services \S+ protocol$/,
    ({ text }) =>
      Object.hasOwn(PRODUCTS, text)
        ? { instead: `protocol: ${PRODUCTS[text]}`, note: 'or `standby: {}` for a plain failover' }
        : null,
  ],
  [
    /^services \S+ backup (frequency|interval|schedule)$/,
    ({ text }) => ({ instead: `every: ${durationIn(text) ?? durationOr(text, '1d')}` }),
  ],
  [/^services \S+ (min-healthy|min-available|min-up)$/, ofScalar(({ text }) => ({ instead: `needs: ${text}` }))],
  [
    /^services \S+ depends-on$/,
    ({ text }) =>
      text.includes(',') ? { instead: `depends-on: [${text.split(/ *, */).map(printText).join(', ')}]` } : null,
  ],
  [/^services \S+ replication$/, ofScalar(replicationFor)],
  [
    /^services \S+ (mode|type|redundancy|ha)$/,
    ofScalar(written =>
      /active.?active/i.test(written.text)
        ? { instead: 'needs: any' }
        : /passive|standby|replica/i.test(written.text)
          ? standbyFor(written)
          : null,
    ),
  ],
  [
    /^services \S+ backups?$/,
    ofScalar(({ text }) => ({
      instead: `backup: { every: ${durationIn(text) ?? durationOr(text, '1d')}, restore: 1h }`,
    })),
  ],
  [
    /^services \S+ (needs|requires)$/,
    written => {
      const { root, tree, text, value } = written
      if (text.endsWith('%')) return neededFor(written)
      const isService = tree.kind === 'list' || isNameIn(root, 'services', text)
      return isService ? { instead: `depends-on: ${value}`, note: '`needs` counts members' } : null
    },
  ],
  [/^services \S+ (any|one)-of$/, ({ value }) => ({ instead: `of: ${value}`, note: 'any one of them is then enough' })],
  [
    /^services \S+ (optional|soft)$/,
    written => ({ add: `services: { ${written.owner}: { depends-on: [${withSoft(written)}] } }` }),
  ],
  [
    /^services \S+ depends-on (- )?\S+$/,
    ({ key, text }) =>
      /^(optional|weak|degraded)$/.test(text)
        ? { instead: `${key}: soft` }
        : /^(required|critical|strong)$/.test(text)
          ? { instead: `${key}: hard` }
          : null,
  ],
  [
    /^services \S+ (load-?balancer|lb|balancer)$/,
    ({ text }) => (text === 'true' ? { instead: 'balancer: round-robin' } : null),
  ],
  [
    /^services \S+ instances$/,
    written => ({
      add: `nodes: { ${nodesOf(written)}: { count: ${amountIn(written.text)} } }`,
      note: 'this key belongs to its nodes',
    }),
  ],
  [
    /^services \S+ (in|zone|region|spread)$/,
    written => {
      if (keysOf(written.parent).some(key => /^(shards|replicas)$/.test(key))) return null
      const key = written.key === 'spread' ? 'spread' : 'in'
      return {
        add: `nodes: { ${nodesOf(written)}: { ${key}: ${written.value} } }`,
        note: 'this key belongs to its nodes',
      }
    },
  ],
  [
    /^services \S+ (costs?|price)$/,
    written => ({ add: `costs: { per-node-month: { ${nodesOf(written)}: ${amountIn(written.text)} } }` }),
  ],
  [
    /^services \S+ (slo|sla|target|objective)$/,
    ({ owner, key, text, parent }) =>
      // The SLA of a service without nodes is that of a provider.
      key === 'sla' && !keysOf(parent).includes('on')
        ? null
        : { add: `expect: [availability(${owner}) >= ${shareOr(text, '99.9%')}]` },
  ],
  [
    /^services \S+ rto$/,
    ({ owner, text }) => ({ add: `expect: ["outage-length(${owner}, p90) <= ${durationOr(text, '1h')}"]` }),
  ],
  [
    /^services \S+ rpo$/,
    ({ owner, text }) => ({
      add: `expect: ["data-loss(${owner}, p90) <= ${durationOr(text, '5m')}"]`,
      note: 'that needs `replication` or a `backup`',
    }),
  ],
  [
    /^services \S+ (provider|external|managed)$/,
    ({ parent }) =>
      keysOf(parent).includes('on')
        ? null
        : keysOf(parent).includes('availability')
          ? { note: '`availability` makes it a provider' }
          : { instead: 'availability: 99.95%', note: 'with its SLA' },
  ],
  [
    /^(providers|external|third-parties|databases|dependencies)$/,
    ({ tree, value }) =>
      tree.kind === 'map' ? { add: `services: ${value}`, note: 'a service with `availability` is a provider' } : null,
  ],
]
