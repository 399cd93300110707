// What the services of the bookshop do. The SDK must be started before this file is loaded.
const http = require('node:http')
const { trace } = require('@opentelemetry/api')
const { buildSchema } = require('graphql')
const { createHandler } = require('graphql-http/lib/use/http')
const { Pool } = require('pg')
const { PORTS } = require('./layout.cjs')

const database = new Pool({ host: '127.0.0.1', port: PORTS.postgresql, user: 'postgres' })
database.on('error', () => {})

function call(service, path) {
  return new Promise((resolve, reject) => {
    const request = http.get({ host: '127.0.0.1', port: PORTS[service], path }, answer =>
      answer.resume().on('end', () => (answer.statusCode === 200 ? resolve() : reject(new Error(`${service} failed`)))),
    )
    request.on('error', reject)
  })
}

const optional = promise => promise.catch(() => null)
const nothing = async () => {}
const UNIQUE_VIOLATION = '23505'

const schema = buildSchema('type Query { books: Int, tips: String }')
const fields = schema.getQueryType().getFields()
fields.books.resolve = async () => (await database.query('select * from t')).rowCount
fields.tips.resolve = () => optional(call('tips', '/similar'))

const HANDLERS = {
  site: {
    '/graphql': createHandler({ schema }),
    '/home': async () => {
      await call('accounts', '/session')
      await optional(call('accounts', '/badge'))
      await optional(call('tips', '/similar'))
      await optional(call('tips', '/popular'))
    },
    '/orders': async () => {
      await optional(call('tips', '/popular'))
      await database.query('select * from t')
    },
    // Each subscriber but the first is known already, so PostgreSQL answers with an error that does no harm.
    '/subscribe': () =>
      database.query('insert into t values (1)').catch(error => {
        if (error.code !== UNIQUE_VIOLATION) throw error
      }),
  },
  accounts: { '/session': nothing, '/badge': () => database.query('select * from t') },
  tips: { '/similar': nothing, '/popular': nothing },
}

exports.serverOf = name =>
  http.createServer((request, response) => {
    const [route] = request.url.split('?')
    // A web framework would do this.
    trace.getActiveSpan()?.setAttribute('http.route', route)
    HANDLERS[name][route](request, response).then(
      () => response.end(),
      () => response.writeHead(500).end(),
    )
  })
