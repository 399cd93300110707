// node record.mjs   stops each part of the bookshop in turn, and records its traces and the requests that its users lose
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import { pause } from '../loopback.mjs'
import * as postgresql from '../replication/postgresql.mjs'
import layout from './layout.cjs'

const { PORTS, WORKERS } = layout
const RECORDINGS = new URL('../recordings/outage/', import.meta.url)
const PATHS = ['/graphql?query={books,tips}', '/home', '/orders', '/subscribe']
const ROUNDS = 15
const idOf = option => Number(execFileSync('id', [option, postgresql.user]))
const OWNER = { uid: idOf('-u'), gid: idOf('-g'), cwd: tmpdir() }

const data = mkdtempSync(join(tmpdir(), 'outage-'))
const running = new Map()

/** Starts a part, and waits until each of its processes has said that it listens. */
async function start(name) {
  const isDatabase = name === 'postgresql'
  const child = isDatabase
    ? spawn(...postgresql.commandOf({ data, port: PORTS.postgresql }, {}), OWNER)
    : spawn(process.execPath, [fileURLToPath(new URL('app.cjs', import.meta.url)), name])
  running.set(name, child)
  let said = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', text => (said += text))
  for (let tries = 0; tries < 600; tries++) {
    const ready = said.match(isDatabase ? /ready to accept/g : /listening/g) ?? []
    if (ready.length === (name === 'site' ? WORKERS : 1)) return
    await pause(100)
  }
  throw new Error(`${name} did not start: ${said}`)
}

/** For PostgreSQL, SIGINT is a fast shutdown. The workers of the site end with their primary. */
async function stop(name) {
  const child = running.get(name)
  running.delete(name)
  child.kill(name === 'postgresql' ? 'SIGINT' : 'SIGKILL')
  await once(child, 'exit')
}

/** Each request has a connection of its own, so that the workers take turns. */
function succeeds(path) {
  return new Promise(done => {
    const request = http.get({ host: '127.0.0.1', port: PORTS.site, path, agent: false }, async answer => {
      const body = Buffer.concat(await answer.toArray()).toString()
      done(answer.statusCode === 200 && !body.includes('"errors"'))
    })
    request.on('error', () => done(false))
  })
}

/** The share of failed requests of each route. */
async function load() {
  const failed = {}
  for (const path of PATHS) {
    let count = 0
    for (let round = 0; round < ROUNDS; round++) if (!(await succeeds(path))) count++
    failed[path.split('?')[0]] = count / ROUNDS
  }
  // The SDKs export their spans meanwhile.
  await pause(2000)
  return failed
}

const lines = []
const collector = http.createServer(async (request, response) => {
  lines.push(`${Buffer.concat(await request.toArray())}\n`.replaceAll(`"${hostname()}"`, '"machine"'))
  response.end('{}')
})

function saveTraces(name) {
  writeFileSync(new URL(`${name}.jsonl.gz`, RECORDINGS), gzipSync(lines.splice(0).join(''), { level: 9 }))
}

try {
  mkdirSync(RECORDINGS, { recursive: true })
  await once(collector.listen(PORTS.collector, '127.0.0.1'), 'listening')
  chownSync(data, OWNER.uid, OWNER.gid)
  postgresql.install(data, OWNER)
  for (const name of ['postgresql', 'accounts', 'tips', 'site']) await start(name)
  const session = await postgresql.open(PORTS.postgresql)
  await session.query('create unique index on t (n)')
  session.end()
  const failed = { nothing: await load() }
  saveTraces('nothing')
  for (const name of ['postgresql', 'tips', 'accounts', 'site']) {
    await stop(name)
    await pause(500)
    failed[name] = await load()
    // A site that is down sends no spans.
    if (name === 'site') break
    saveTraces(name)
    await start(name)
  }
  writeFileSync(new URL('failed.json', RECORDINGS), `${JSON.stringify(failed, null, 2)}\n`)
} finally {
  await Promise.all([...running.keys()].map(stop))
  collector.closeAllConnections()
  collector.close()
  rmSync(data, { recursive: true })
}
