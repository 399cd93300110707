// One service of the bookshop: node app.cjs NAME. The site is a cluster of workers.
const cluster = require('node:cluster')
const { PORTS, WORKERS } = require('./layout.cjs')

const name = process.argv[2]

if (name === 'site' && cluster.isPrimary) for (let i = 0; i < WORKERS; i++) cluster.fork()
else {
  require('./tracing.cjs').startTracing(name)
  require('./handlers.cjs')
    .serverOf(name)
    .listen(PORTS[name], '127.0.0.1', () => console.log('listening'))
}
