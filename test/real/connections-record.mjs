// Records where a real HAProxy in `mode tcp` sends the requests of long-lived connections:
// node test/real/connections-record.mjs; needs `haproxy` on the path; loopback only; about three minutes.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import net from 'node:net'
import { join } from 'node:path'
import { scripts } from './connections-scripts.mjs'
import { freePorts, pause, startProxy } from './loopback.mjs'

const version = execFileSync('haproxy', ['-v'], { encoding: 'utf8' }).split('\n')[0].split(' - ')[0]
const TIMEOUT = 1000
/** Milliseconds for HAProxy to see the end of a connection before the next one opens. */
const BREATH = 3
const ORDERS = { drain: 'state drain', maintenance: 'state maint', ready: 'state ready', weightless: 'weight 0' }

/** A server that answers each line with its number. */
async function startServer(port, number) {
  const sockets = new Set()
  let hangs = false
  const server = net.createServer(socket => {
    sockets.add(socket)
    socket.on('data', () => hangs || socket.write(`${number}\n`))
    socket.on('error', () => {})
    socket.on('close', () => sockets.delete(socket))
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  return {
    hang: () => (hangs = true),
    kill() {
      server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}

function configuration({ balance, checks, redispatch, absent }, front, ports) {
  const line = (port, i) => `  server s${i} 127.0.0.1:${port}${absent && i === ports.length - 1 ? ' disabled' : ''}`
  const checking = ['option tcp-check', 'tcp-check send ping\\n', 'tcp-check expect rstring [0-9]']
  return `global
  nbthread 1
  maxconn 400
  stats socket {folder}/admin.sock mode 600 level admin
defaults
  mode tcp
  timeout connect 1s
  timeout client 10m
  timeout server 10m
listen b
  bind 127.0.0.1:${front}
  balance ${balance}
  ${redispatch ? 'retries 3\n  option redispatch' : 'retries 0'}
  ${checks ? [...checking, 'default-server check inter 500ms fall 2 rise 2'].join('\n  ') : ''}
${ports.map(line).join('\n')}
`
}

async function command({ folder }, text) {
  const socket = net.connect(join(folder, 'admin.sock'))
  socket.write(`${text}\n`)
  let answer = ''
  for await (const data of socket) answer += data
  return answer
}

/** The sixth column of `show servers state` is 2 for a server that is up. */
async function awaitChecks(proxy, server, isUp) {
  for (let looks = 0; looks < 200; looks++) {
    const rows = (await command(proxy, 'show servers state b')).split('\n').map(row => row.split(' '))
    if ((rows.find(row => row[3] === `s${server}`)[5] === '2') === isUp) return
    await pause(50)
  }
  throw new Error(`the checks did not notice server ${server}`)
}

/** The number of the server that answers, or -1 if the connection ends or times out first. */
function ask(socket) {
  return new Promise(done => {
    const end = server => {
      clearTimeout(timer)
      socket.off('data', answered).off('close', failed)
      done(server)
    }
    const answered = data => end(Number(data))
    const failed = () => end(-1)
    const timer = setTimeout(failed, TIMEOUT)
    socket.on('data', answered).on('close', failed).write('ping\n')
  })
}

/** Clients that use their connections in turn, one request at a time. A connection ends on time, whether it is used or not. */
function startClients({ connections, lifetime = Infinity }, front) {
  const held = Array.from({ length: connections }, () => ({ socket: null, endsAt: Infinity }))
  let sent = 0
  const close = async connection => {
    connection.socket?.destroy()
    Object.assign(connection, { socket: null, endsAt: Infinity })
    await pause(BREATH)
  }
  return {
    async request() {
      for (const connection of held) if (connection.endsAt <= sent) await close(connection)
      const connection = held[sent++ % connections]
      if (connection.socket === null || connection.socket.destroyed) {
        // A socket sees its end only while it reads.
        connection.socket = net.connect({ port: front, host: '127.0.0.1', noDelay: true }).resume()
        connection.socket.on('error', () => {})
        connection.endsAt = sent - lifetime * Math.log(1 - Math.random())
      }
      const server = await ask(connection.socket)
      if (server < 0) await close(connection)
      return server
    },
    stop: () => Promise.all(held.map(close)),
  }
}

/** For each step of requests: those that each server answered, and last those that failed. */
async function take(script) {
  const [front, ...ports] = await freePorts(script.servers + 1)
  const servers = await Promise.all(ports.map(startServer))
  const text = configuration(script, front, ports)
  const proxy = await startProxy('haproxy', file => ['-db', '-q', '-f', file], text, 'admin.sock')
  const clients = startClients(script, front)
  const counted = []
  try {
    for (const [what, subject, order] of script.steps) {
      if (what === 'requests') {
        const counts = new Array(script.servers + 1).fill(0)
        for (let i = 0; i < subject; i++) {
          const server = await clients.request()
          counts[server < 0 ? script.servers : server]++
        }
        counted.push(counts)
        continue
      }
      if (what === 'set') await command(proxy, `set server b/s${subject} ${ORDERS[order]}`)
      else if (what === 'revive') servers[subject] = await startServer(ports[subject], subject)
      else servers[subject][what]()
      if (script.checks) await awaitChecks(proxy, subject, what === 'revive')
      await pause(100)
    }
  } finally {
    await clients.stop()
    await proxy.stop()
    for (const server of servers) server.kill()
  }
  return counted
}

const recordings = []
for (const { takes: count, ...script } of scripts) {
  const takes = []
  while (takes.length < count) takes.push(await take(script))
  recordings.push({ ...script, takes })
  console.log(script.balance, script.name, JSON.stringify(takes.slice(0, 2)))
}
const lines = recordings.map(recording => `  ${JSON.stringify(recording)}`).join(',\n')
const target = new URL('./recordings/haproxy-connections.json', import.meta.url)
writeFileSync(target, `{"product":"haproxy","version":${JSON.stringify(version)},"recordings":[\n${lines}\n]}\n`)
