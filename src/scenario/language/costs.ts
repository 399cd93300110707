import { byForm, isMapTree, isScalarTree, listOf, mapOf, type Named } from '../shape/collection.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { needs } from '../shape/rule.js'
import { flag, numberBetween, text } from '../shape/scalar.js'
import { located } from '../shape/shape.js'

/** One price for all, or a price for each name. */
export type Prices = number | readonly Named<number>[]

const amount = numberBetween(0, 1e12)

const prices = located(
  byForm<Prices>([
    { when: isScalarTree, shape: amount },
    { when: isMapTree, shape: mapOf('price', amount) },
  ]),
)

const group = reference('a node or a group of nodes')

const transfer = object({
  from: required(group, 'the nodes that send, in equal shares'),
  to: required(group, 'the nodes that receive, in equal shares; a node sends nothing to itself'),
  gigabytes: required(amount, 'data in a month'),
  each: preset(flag, false, 'whether every receiver gets all of the data, as in replication'),
})

export const costs = object(
  {
    currency: preset(text, '', 'any text, printed beside amounts'),
    'per-node-month': preset(prices, 0, 'price of a node for a month: one for all, or one for each group', {
      misspellings: ['node', 'nodes', 'per-node', 'node-month'],
    }),
    'per-pod-month': maybe(prices, 'price of a replica for a month: one for all, or one for each set of pods', {
      misspellings: ['pod', 'pods', 'per-pod', 'pod-month', 'per-replica'],
    }),
    'per-gigabyte': maybe(amount, 'price of a gigabyte between zones', {
      misspellings: ['gigabyte', 'per-gb', 'egress'],
    }),
    transfers: maybe(listOf(transfer), 'the data that nodes send to each other', { misspellings: ['traffic'] }),
    'per-outage-hour': preset(
      prices,
      0,
      'price of an hour of downtime: by service, or one number for the main service, which is that of the first target or of its workload',
      { misspellings: ['outage', 'outage-hour', 'downtime'] },
    ),
    'per-incident': preset(
      amount,
      0,
      'price of an on-call incident: a failure that stops or disconnects nodes, with or without an outage',
      { misspellings: ['incident', 'on-call'] },
    ),
    'per-month': preset(amount, 0, 'other costs in a month, such as a support contract', {
      misspellings: ['fixed', 'other'],
    }),
  },
  [needs('per-gigabyte', ['transfers']), needs('transfers', ['per-gigabyte'])],
)

export type CostsEntry = ReturnType<typeof costs.read>
