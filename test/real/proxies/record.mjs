// node record.mjs EVENT… > recording.json, with the events kill, stop, hang, errors, slow, undrained and drained.
// Each event gets three servers and its own proxies on the loopback. Every setup sends 10 requests a second, at equal intervals.
// Needs @grpc/grpc-js, and haproxy, nginx, caddy and traefik on PATH.
import { fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import { tmpdir } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import grpc from '@grpc/grpc-js'
import { SECONDS, SETUPS } from './setups.mjs'

const FIRST_PORT = +(process.env.FIRST_PORT ?? 26100)
const events = process.argv.slice(2)
const root = mkdtempSync(`${tmpdir()}/proxies-`)
const children = []
process.on('exit', () => {
  for (const child of children) child.kill(child.spawnfile === 'nginx' ? 'SIGTERM' : 'SIGKILL')
  rmSync(root, { recursive: true, force: true })
})
for (const signal of ['SIGTERM', 'SIGINT']) process.on(signal, () => process.exit(1))
// If one of the ports is taken, this throws, so that no request can reach somebody else's server.
for (let port = FIRST_PORT; port < FIRST_PORT + 100 * events.length; port++) {
  const probe = net.createServer().listen(port, '127.0.0.1')
  await once(probe, 'listening')
  await new Promise(ok => probe.close(ok))
}

async function load(i) {
  const child = fork(new URL('server.mjs', import.meta.url), [`${i + 1}`], { detached: true })
  children.push(child)
  await once(child, 'message')
  return child
}

/** Starts the proxies, and returns a function that drains a server or takes it back. */
function startFronts(dir, setups) {
  const of = front => setups.filter(setup => setup.front === front)
  const write = (file, text) => {
    writeFileSync(`${dir}/${file}`, text)
    return `${dir}/${file}`
  }
  const start = (command, ...args) => {
    children.push(
      spawn(command, args, {
        detached: true,
        stdio: ['ignore', 'ignore', process.env.LOUD ? 2 : 'ignore'],
        env: { PATH: process.env.PATH, HOME: dir },
      }),
    )
    return children.at(-1)
  }
  const section = ({ name, port, real, addresses }) =>
    `listen ${name}\n bind 127.0.0.1:${port}\n balance roundrobin\n ${real}\n${addresses.map((a, i) => ` server s${i} ${a}\n`).join('')}`
  const defaults = 'defaults\n timeout connect 1s\n timeout client 60s\n timeout server 60s\n'
  start(
    'haproxy',
    '-db',
    '-f',
    write(
      'haproxy.cfg',
      `global\n nbthread 1\n maxconn 2000\n stats socket ${dir}/admin level admin\n${defaults}${of('haproxy').map(section).join('')}`,
    ),
  )

  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map(kind => `${kind}_temp_path ${dir}/${kind};`)
    .join(' ')
  const upstream = (
    { name, port, real, addresses },
    down,
  ) => `upstream ${name} { ${addresses.map((a, i) => `server ${a}${i === down ? ' down' : ''};`).join(' ')} }
    server { listen 127.0.0.1:${port}; location / { proxy_pass http://${name}; ${real} } }\n`
  const nginxFile = down =>
    write(
      'nginx.conf',
      `daemon off; pid ${dir}/pid; error_log ${dir}/log; events {} http { access_log off; ${temporary}\n${of('nginx')
        .map(s => upstream(s, down))
        .join('')} }`,
    )
  const nginx = start('nginx', '-e', `${dir}/log`, '-c', nginxFile(-1))

  const site = ({ port, real, addresses }) =>
    `http://127.0.0.1:${port} {\n bind 127.0.0.1\n reverse_proxy ${addresses.join(' ')} {\n${real}\n }\n}\n`
  start(
    'caddy',
    'run',
    '--adapter',
    'caddyfile',
    '--config',
    write('Caddyfile', `{\n admin off\n auto_https off\n persist_config off\n}\n${of('caddy').map(site).join('')}`),
  )

  const each = value => Object.fromEntries(of('traefik').map(setup => [setup.name, value(setup)]))
  const filename = write(
    'dynamic.yml',
    JSON.stringify({
      http: {
        routers: each(({ name, attempts }) => ({
          entryPoints: [name],
          rule: 'PathPrefix(`/`)',
          service: name,
          middlewares: attempts ? [name] : [],
        })),
        middlewares: each(({ attempts = 1 }) => ({ retry: { attempts } })),
        services: each(({ addresses, real }) => ({
          loadBalancer: { servers: addresses.map(a => ({ url: `http://${a}` })), ...real },
        })),
      },
    }),
  )
  const entryPoints = each(({ port }) => ({ address: `127.0.0.1:${port}` }))
  const global = { checkNewVersion: false, sendAnonymousUsage: false }
  start(
    'traefik',
    `--configFile=${write('traefik.yml', JSON.stringify({ global, entryPoints, providers: { file: { filename, watch: false } } }))}`,
  )

  return (i, state) => {
    net
      .connect(`${dir}/admin`)
      .end(
        `${of('haproxy')
          .map(({ name }) => `set server ${name}/s${i} state ${state}`)
          .join(';')}\n`,
      )
      .resume()
    nginxFile(state === 'drain' ? i : -1)
    nginx.kill('SIGHUP')
  }
}

/** A function that sends one request, and gives the number of the server that answered, or `x`. */
function clientOf({ front, port, addresses, channel, wait = 1000 }) {
  if (channel === undefined) {
    const agent = new http.Agent({ keepAlive: true })
    return () =>
      new Promise(ok => {
        const request = http.get({ host: '127.0.0.1', port, agent }, response => {
          let body = ''
          response
            .on('data', data => (body += data))
            .on('error', () => ok('x'))
            .on('end', () => ok(response.statusCode === 200 ? body : 'x'))
        })
        const timer = setTimeout(() => request.destroy(), wait)
        request.on('error', () => ok('x')).on('close', () => clearTimeout(timer))
      })
  }
  const options = { 'grpc.use_local_subchannel_pool': 1, 'grpc.enable_http_proxy': 0, ...channel }
  const client = new grpc.Client(
    `ipv4:${front ? `127.0.0.1:${port}` : addresses}`,
    grpc.credentials.createInsecure(),
    options,
  )
  const same = bytes => bytes
  return () =>
    new Promise(ok =>
      client.makeUnaryRequest(
        '/t.T/Who',
        same,
        same,
        Buffer.alloc(0),
        { deadline: Date.now() + wait },
        (error, answer) => ok(error ? 'x' : `${answer}`),
      ),
    )
}

async function prepare(event, e) {
  const setups = Object.entries(SETUPS)
    .filter(([, { skip }]) => !skip?.includes(event))
    .map(([name, setup], s) => {
      const port = FIRST_PORT + 100 * e + 4 * s
      return { ...setup, name, port, addresses: [1, 2, 3].map(i => `127.0.0.1:${port + i}`) }
    })
  const listen = (child, i) => {
    child.send({
      ports: setups.map(({ port, channel, work = 20 }) => ({
        port: port + i + 1,
        isGrpc: channel !== undefined,
        work,
      })),
    })
    return once(child, 'message')
  }
  const first = await Promise.all([0, 1, 2].map(load))
  const second = await Promise.all(
    (event.endsWith('drained') ? [0, 1, 2] : ['kill', 'stop'].includes(event) ? [0] : []).map(load),
  )
  await Promise.all(first.map(listen))
  mkdirSync(`${root}/${event}`)
  const tell = startFronts(`${root}/${event}`, setups)
  await sleep(3000)
  const cells = await Promise.all(
    setups.map(async setup => {
      const clients = Array.from({ length: setup.count ?? 1 }, () => clientOf(setup))
      for (const send of clients)
        for (let tries = 0; (await send()) === 'x'; await sleep(300))
          if (++tries > 40) throw new Error(`${setup.name} does not answer`)
      return { name: `${setup.name} ${event}`, clients, answers: [] }
    }),
  )
  const signal =
    (name, i = 0) =>
    () =>
      first[i].kill(name)
  const set =
    (change, i = 0) =>
    () =>
      first[i].send(change)
  const inTurn = steps => [0, 1, 2].flatMap(i => steps(i).map(([at, act]) => [4 + 12.7 * i + at, act]))
  const script = {
    kill: [
      [5, signal('SIGKILL')],
      [25, () => listen(second[0], 0)],
    ],
    stop: [
      [5, signal('SIGTERM')],
      [25, () => listen(second[0], 0)],
    ],
    hang: [
      [5, signal('SIGSTOP')],
      [25, signal('SIGCONT')],
    ],
    errors: [[-0.5, set({ isFailing: true })]],
    slow: [
      [5, set({ factor: 100 })],
      [25, set({ factor: 1 })],
    ],
    undrained: inTurn(i => [
      [0, signal('SIGTERM', i)],
      [6, () => listen(second[i], i)],
    ]),
    drained: inTurn(i => [
      [0, () => tell(i, 'drain')],
      [0, set({ isLeaving: true }, i)],
      [3, signal('SIGTERM', i)],
      [8, () => listen(second[i], i).then(() => tell(i, 'ready'))],
    ]),
  }[event]
  return { cells, script }
}

const prepared = await Promise.all(events.map(prepare))
const cells = prepared.flatMap(({ cells }) => cells)
const start = performance.now() + 1000 + 2000 * Math.random() // The checks get a new phase in each recording.
const until = seconds => sleep(Math.max(0, start + 1000 * seconds - performance.now()))
for (const [at, act] of prepared.flatMap(({ script }) => script)) until(at).then(act)
let mostLateMs = 0
for (let i = 0; i < 10 * SECONDS; i++) {
  await until(i / 10 + 0.05)
  mostLateMs = Math.max(mostLateMs, Math.round(performance.now() - start - 100 * i - 50))
  for (const { clients, answers } of cells) answers.push(clients[i % clients.length]())
}
const sequences = await Promise.all(
  cells.map(async ({ name, answers }) => [name, (await Promise.all(answers)).join('')]),
)
process.stdout.write(`${JSON.stringify({ mostLateMs, sequences: Object.fromEntries(sequences) }, null, 1)}\n`, () =>
  process.exit(0),
)
