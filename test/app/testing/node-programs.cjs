// Small programs whose observations must be the same in Node, on the loopback, and in a simulation without faults.
const { AsyncLocalStorage } = require('node:async_hooks')
const crypto = require('node:crypto')
const dgram = require('node:dgram')
const { EventEmitter, on, once } = require('node:events')
const fs = require('node:fs')
const fsp = require('node:fs/promises')
const http = require('node:http')
const net = require('node:net')
const readline = require('node:readline')
const { Readable, Transform } = require('node:stream')
const { text } = require('node:stream/consumers')
const { pipeline } = require('node:stream/promises')
const { setInterval: every, setTimeout: sleep } = require('node:timers/promises')
const { callbackify, promisify } = require('node:util')
const zlib = require('node:zlib')
const { eventsOf, failure, HOST, listening, served } = require('./node-helpers.cjs')

module.exports = {
  ...require('./node-options.cjs'),
  ...require('./node-web-streams.cjs'),

  async 'datagrams are answered at their source'() {
    const server = dgram.createSocket('udp4', (bytes, { port, address, size, family }) =>
      server.send([bytes, ` ${size} ${family} ${address}`], port, address),
    )
    await once(server.bind(0, HOST), 'listening')
    const { port } = server.address()
    const client = dgram.createSocket('udp4')
    const sent = promisify(client.send).call(client, Buffer.from('xhéx'), 1, 3, port, HOST)
    const [answer] = await once(client, 'message')
    const second = dgram.createSocket('udp4')
    const taken = await failure(() => once(second.bind(port, HOST), 'listening'))
    const large = await failure(() => promisify(client.send).call(client, Buffer.alloc(70_000), port, HOST))
    for (const socket of [server, client, second]) socket.close()
    return [await sent, String(answer), taken, large, await failure(() => client.send('x', port, HOST))]
  },

  async 'a connection echoes and ends'() {
    let accepted
    const server = net.createServer(socket => {
      accepted = eventsOf(socket)
      socket.pipe(socket)
    })
    const client = net.connect(await listening(server), HOST)
    const [events, state] = [eventsOf(client), client.readyState]
    let echo = ''
    client.setEncoding('utf8').on('data', part => (echo += part))
    client.write('é'.repeat(100))
    client.end('!')
    const seen = [state, await events, await accepted, echo, client.bytesRead, client.readyState]
    await once(server.close(), 'close')
    return seen
  },

  async 'a half-open connection still carries the answer'() {
    const server = net.createServer({ allowHalfOpen: true }, socket => {
      socket.resume().on('end', () => setTimeout(() => socket.end('late'), 20))
    })
    const answer = await text(net.connect({ port: await listening(server), host: HOST }).end('x'))
    server.close()
    return answer
  },

  async 'connections are refused, reset and timed out'() {
    const server = net.createServer(socket => socket.on('data', () => socket.resetAndDestroy()))
    const port = await listening(server)
    const taken = await failure(() => once(net.createServer().listen(port, HOST), 'listening'))
    const client = net.connect(port, HOST).setTimeout(30, () => client.write('x'))
    const reset = await eventsOf(client.resume(), 'connect timeout error close')
    await once(server.close(), 'close')
    const late = await new Promise(resolve => client.write('x', error => resolve(error.code)))
    return [taken, reset, late, await eventsOf(net.connect(port, HOST))]
  },

  'requests carry headers and bodies': () =>
    served(
      async (request, response) => {
        const { method, url, headers } = request
        response.setHeader('Set-Cookie', ['a=1', 'b=2'])
        const body = JSON.stringify([method, url, headers['x-a'], headers['content-length'], await text(request)])
        if (url === '/chunks') response.writeHead(202, 'Soon', { 'X-B': 1 }).write(' ')
        response.end(body)
      },
      async url => {
        const seen = []
        for (const [path, method, ...parts] of [
          ['/?q=1', 'POST', 'é'],
          ['/chunks', 'PUT', 'a', 'b'],
          ['/', 'HEAD'],
        ]) {
          const request = http.request(url + path, { method, agent: false, headers: { 'X-A': ['1', '2'] } })
          if (parts.length > 1) request.write(parts.shift())
          const [response] = await once(request.end(parts[0]), 'response')
          const { date: _, 'keep-alive': __, ...headers } = response.headers
          seen.push([response.statusCode, response.statusMessage, headers, await text(response), response.complete])
        }
        return seen
      },
    ),

  'a server answers pipelined requests in order, and refuses nonsense': () =>
    served(
      (request, response) => setTimeout(() => response.end(request.url), request.url === '/a' ? 30 : 1),
      async (_, server) => {
        const ask = lines => {
          const socket = net.connect(server.address().port, HOST)
          socket.write(lines)
          return text(socket)
        }
        const both = await ask(
          'GET /a HTTP/1.1\r\nHost: x\r\n\r\nGET /b HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n',
        )
        return [both.match(/\/[ab]/g), await ask('nonsense\r\n\r\n')]
      },
    ),

  'a connection is upgraded': () =>
    served(undefined, async (url, server) => {
      server.on('upgrade', (_, socket) =>
        socket.end('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\nhello'),
      )
      const request = http.get(url, { agent: false, headers: { Connection: 'Upgrade', Upgrade: 'x' } })
      const [response, socket, head] = await once(request, 'upgrade')
      return [response.statusCode, head + (await text(socket))]
    }),

  'fetch follows, fails and aborts': () =>
    served(
      async (request, response) => {
        if (request.url === '/moved') response.writeHead(307, { location: '/' }).end()
        else if (request.url === '/empty') response.writeHead(204).end()
        else if (request.url === '/cut') response.write('a', () => setTimeout(() => response.destroy(), 20))
        else if (request.url !== '/never')
          response.end(JSON.stringify([request.headers['content-type'], await text(request)]))
      },
      async (url, server) => {
        const moved = await fetch(`${url}/moved`, { method: 'POST', body: new URLSearchParams({ a: 'b c' }) })
        const empty = await fetch(new Request(`${url}/empty`))
        const seen = [
          [
            moved.ok,
            moved.redirected,
            await moved.clone().text(),
            await moved.json(),
            await failure(() => moved.text()),
          ],
          [empty.status, empty.statusText, await empty.text()],
          await failure(() => fetch(`${url}/never`, { signal: AbortSignal.timeout(30) })),
          (await failure(async () => (await fetch(`${url}/cut`)).text()))[0],
          await failure(() => once(http.get(`${url}/never`, { signal: AbortSignal.timeout(30) }), 'response')),
        ]
        server.close().closeAllConnections()
        await sleep(50)
        return [...seen, await failure(() => fetch(url))]
      },
    ),

  async 'files are written, read and renamed'() {
    fs.mkdirSync('a/b', { recursive: true })
    fs.writeFileSync('a/b/x', 'hello')
    fs.appendFileSync('a/b/x', Buffer.from(' é'))
    const fd = fs.openSync('a/b/x', 'r+')
    fs.renameSync('a/b', 'a/c')
    fs.writeSync(fd, 'J')
    fs.writeSync(fd, Buffer.from('xyz'), 1, 2, 10)
    fs.fsyncSync(fd)
    const bytes = Buffer.alloc(6, '.')
    const read = [fs.readSync(fd, bytes, 1, 3), String(bytes), fs.fstatSync(fd).size]
    fs.closeSync(fd)
    await promisify(fs.copyFile)('a/c/x', 'a/y')
    const file = await fsp.open('a/y', 'a+')
    await file.truncate(2)
    const { bytesWritten } = await file.write('!')
    const { bytesRead } = await file.read({ position: 0 })
    await file.close()
    const entries = fs.readdirSync('a', { withFileTypes: true }).map(entry => [entry.name, entry.isDirectory()])
    const contents = [fs.readFileSync('a/c/x', 'hex'), await fsp.readFile('a/y', { encoding: 'utf8' })]
    await fsp.rm('a', { recursive: true })
    return [read, bytesWritten, bytesRead, entries, contents, fs.existsSync('a/y')]
  },

  async 'files fail with the codes of POSIX'() {
    fs.mkdirSync('d')
    fs.writeFileSync('d/f', '')
    const calls = [
      ...['none', 'd', 'd/f/g', 'none/g'].map(path => () => fs.readFileSync(path)),
      () => fsp.writeFile('d/f', '', { flag: 'wx' }),
      () => fs.writeFileSync('d', ''),
      () => fs.mkdirSync('d'),
      () => fs.rmdirSync('d'),
      () => fs.renameSync('d/f', fs.mkdtempSync('e')),
      () => fs.linkSync('d/f', 'd/f'),
      () => fs.readdirSync('d/f'),
      () => fs.writeSync(fs.openSync('d/f', 'r'), 'x'),
      () => fs.closeSync(999),
      () => promisify(fs.stat)('none'),
    ]
    const seen = []
    for (const call of calls) seen.push(await failure(call))
    return [seen, await fsp.readFile('none').catch(error => error.message)]
  },

  async 'streams flow through files'() {
    const upper = new Transform({ transform: (bytes, _, done) => done(null, String(bytes).toUpperCase()) })
    await pipeline(Readable.from(['a\r\n', 'b\nc']), upper, fs.createWriteStream('lines'))
    const lines = []
    for await (const line of readline.createInterface({ input: fs.createReadStream('lines') })) lines.push(line)
    return [
      lines,
      await text(fs.createReadStream('lines', { start: 3, end: 3 })),
      await eventsOf(fs.createReadStream('none')),
    ]
  },

  async 'waits end with their signal'() {
    const controller = new AbortController()
    const signal = AbortSignal.any([controller.signal])
    const emitter = new EventEmitter()
    const seen = []
    const hear = async () => {
      for await (const [value] of on(emitter, 'x', { signal })) seen.push(value)
    }
    const waits = [hear, () => sleep(60_000, 0, { signal }), () => once(emitter, 'y', { signal })].map(failure)
    for await (const value of every(5, 'tick')) if (emitter.emit('x', value) && seen.length === 2) break
    await sleep(1)
    controller.abort()
    return [seen, await Promise.all(waits), signal.reason.name, emitter.listenerCount('error')]
  },

  async 'stores follow timers, promises and files'() {
    const storage = new AsyncLocalStorage()
    const work = async () => {
      const seen = [await sleep(5).then(() => storage.getStore())]
      await new Promise(resolve => setTimeout(() => resolve(seen.push(storage.getStore())), 5))
      await new Promise(resolve => fs.stat('.', () => resolve(seen.push(storage.getStore()))))
      return [...seen, storage.getStore()]
    }
    return [await Promise.all([storage.run(1, work), storage.run(2, work)]), storage.getStore() ?? null]
  },

  async 'values belong to the program'() {
    const circle = { dates: [new Date(5)], map: new Map([[1, new Set([/x/g])]]) }
    const copy = structuredClone(Object.assign(circle, { circle }))
    return [
      [copy.circle === copy, copy instanceof Object, copy.dates[0] instanceof Date, copy.map.get(1) instanceof Set],
      [Buffer.alloc(1) instanceof Uint8Array, await failure(() => new URL('x'))],
      [crypto.createHmac('sha1', 'k').update('x').digest('hex'), crypto.randomInt(3, 4), crypto.randomUUID().length],
      Buffer.from(await crypto.subtle.digest('SHA-256', Buffer.from('x'))).toString('hex'),
      [String(await promisify(zlib.gunzip)(zlib.gzipSync('x'))), await promisify(callbackify(async x => x))(7)],
    ]
  },
}
