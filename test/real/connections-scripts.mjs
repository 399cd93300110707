// What a balancer of connections is put through. A script has three servers and 30 connections unless it says otherwise.
// Steps: ['requests', n], ['set', server, 'drain' | 'maintenance' | 'ready' | 'weightless'], and ['kill' | 'hang' | 'revive', server].
// With `checks`, the next step waits until they have noticed. `absent` starts the last server in maintenance. `lifetime` is the mean
// number of requests, on all connections together, after which a client closes one.

const requests = ['requests', 300]
const restart = server => [['kill', server], requests, ['revive', server], requests]

const kinds = [
  { name: 'a server is added', absent: true, steps: [requests, ['set', 2, 'ready'], requests] },
  { name: 'seven connections on five servers', servers: 5, connections: 7, steps: [['requests', 70]] },
  ...['drain', 'maintenance', 'weightless'].map(order => ({
    name: `a server is ${order === 'drain' ? 'drained' : order === 'weightless' ? 'given weight 0' : 'in maintenance'}`,
    steps: [requests, ['set', 2, order], requests],
  })),
  { name: 'a hang that checks have noticed', checks: true, steps: [requests, ['hang', 2], requests] },
  { name: 'a kill that checks have noticed, and the return', checks: true, steps: [requests, ...restart(2)] },
  { name: 'a kill with redispatch', redispatch: true, steps: [requests, ['kill', 2], requests] },
  { name: 'a kill without checks', steps: [requests, ['kill', 2], requests] },
  { name: 'a rolling restart', checks: true, steps: [requests, ...[0, 1, 2].flatMap(restart)] },
  {
    name: 'a server is added while connections end',
    absent: true,
    connections: 240,
    lifetime: 2400,
    takes: 20,
    steps: [['requests', 240], ['set', 2, 'ready'], ...[600, 600, 1200, 2400].map(count => ['requests', count])],
  },
]

export const scripts = ['roundrobin', 'leastconn'].flatMap(balance =>
  kinds.map(kind => ({ balance, servers: 3, connections: 30, takes: 2, ...kind })),
)
