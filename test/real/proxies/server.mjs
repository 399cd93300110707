// A server of record.mjs. It has one port for each setup, so that no setup fills the backlog of another.
// SIGTERM shuts it down gracefully, and it exits a second later.
import http from 'node:http'
import grpc from '@grpc/grpc-js'

const name = process.argv[2]
const same = bytes => bytes
const WHO = {
  path: '/t.T/Who',
  requestSerialize: same,
  requestDeserialize: same,
  responseSerialize: same,
  responseDeserialize: same,
}
const state = { factor: 1, isFailing: false, isLeaving: false }
const closers = []

function listen({ port, isGrpc, work }) {
  const later = answer => setTimeout(answer, work * state.factor)
  if (isGrpc) {
    const server = new grpc.Server()
    server.addService(
      { Who: WHO },
      {
        Who: (_, done) =>
          state.isFailing ? done({ code: grpc.status.UNAVAILABLE }) : later(() => done(null, Buffer.from(name))),
      },
    )
    closers.push(() => server.tryShutdown(() => {}))
    return new Promise(ok => server.bindAsync(`127.0.0.1:${port}`, grpc.ServerCredentials.createInsecure(), ok))
  }
  const server = http.createServer({ keepAliveTimeout: 60000 }, ({ url }, response) => {
    if (url === '/health' ? state.isLeaving : state.isFailing) return response.writeHead(503).end()
    url === '/health' ? response.end() : later(() => response.end(name))
  })
  closers.push(() => server.close())
  return new Promise(ok => server.listen(port, '127.0.0.1', ok))
}

process.on('message', ({ ports, ...change }) =>
  ports ? Promise.all(ports.map(listen)).then(() => process.send('up')) : Object.assign(state, change),
)
process.on('SIGTERM', () => {
  for (const close of closers) close()
  setTimeout(() => process.exit(0), 1000)
})
process.on('disconnect', () => process.exit(0))
process.send('loaded') // It listens when it is told to, so that a restart takes no time on a busy machine.
