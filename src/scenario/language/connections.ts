import { say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { maybe, object, required } from '../shape/object.js'
import { report } from '../shape/reading.js'
import { count } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'
import type { Tree } from '../text/tree.js'
import type { HeldConnections } from '../traffic/requests.js'
import { withShortForm } from './retries.js'

const connectionCount = count(1, 100_000)

const wordIn = (tree: Tree): 'never' | 'timeout' | undefined =>
  (['never', 'timeout'] as const).find(word => tree.kind === 'scalar' && tree.text.toLowerCase() === word)

const deadAfter: Shape<NonNullable<HeldConnections['deadAfter']>> = {
  ...time,
  expected: `\`never\`, \`timeout\`, or ${time.expected}`,
  read: (tree, reading) => wordIn(tree) ?? time.read(tree, reading),
  complete: tree => (wordIn(tree) === undefined ? time.complete(tree) : tree),
  schema: schemas => ({ anyOf: [time.schema(schemas), { enum: ['never', 'timeout'] }] }),
}

const longForm = refine(
  object({
    count: required(connectionCount, 'how many busy connections all clients hold together; requests use them in turn', {
      misspellings: ['size', 'pool-size', 'max', 'clients', 'channels'],
    }),
    lifetime: maybe(
      located(time),
      'time after which a connection is replaced, such as a maximum connection age; without it a connection stays',
      { misspellings: ['max-age', 'max-connection-age', 'max-lifetime', 'age', 'ttl', 'keep-alive'] },
    ),
    'dead-after': maybe(
      deadAfter,
      'a timeout leaves a connection open, as with HTTP/2, and the client closes it when its member has been silent for this time, or `never`; `timeout`, which is assumed, closes it at any timeout, as with HTTP/1',
      { misspellings: ['keepalive-timeout', 'keepalive-time', 'ping', 'pings', 'ping-timeout'] },
    ),
  }),
  ({ count, lifetime, 'dead-after': deadAfter }): HeldConnections => ({
    count,
    ...(lifetime !== null && { lifetime: lifetime.value }),
    ...(deadAfter !== null && { deadAfter }),
  }),
  ({ lifetime }, _tree, reading) => {
    if (lifetime === null || Number.isFinite(mean(lifetime.value))) return
    report(reading, 'S267', lifetime.place, say`the ${'lifetime'} of connections has no finite mean`, {
      help: [words('give it a lighter tail, or leave it out for connections that stay')],
    })
  },
)

export const connectionsKey = maybe(
  located(withShortForm(longForm, 'count', connectionCount, count => ({ count }))),
  'long-lived connections, as with gRPC or keep-alive: the balancer picks a member when one opens, and all its requests go there. A number alone is the `count`',
  { misspellings: ['keep-alive', 'keepalive', 'connection-pool', 'pool', 'channels', 'persistent'] },
)
