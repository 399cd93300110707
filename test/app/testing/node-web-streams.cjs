// Programs with web streams, and others that ordinary packages need. Their observations must be the same in Node.
const fs = require('node:fs')
const fsp = require('node:fs/promises')
const http = require('node:http')
const { Readable, Writable, finished, isReadable } = require('node:stream')
const { text } = require('node:stream/consumers')
const { pipeline } = require('node:stream/promises')
const { HOST, listening } = require('./node-helpers.cjs')

const codeOf = act => act().catch(error => error.code)

async function withServer(handle, use) {
  const server = http.createServer(handle)
  try {
    return await use(`http://${HOST}:${await listening(server)}/`)
  } finally {
    server.closeAllConnections()
    server.close()
  }
}

module.exports = {
  'a body is a web stream in both directions': () =>
    withServer(
      async (request, response) => response.end(`${request.headers['transfer-encoding']} ${await text(request)}`),
      async url => {
        const body = Readable.toWeb(Readable.from(['h', 'é'])).pipeThrough(new TextEncoderStream())
        const response = await fetch(url, { method: 'POST', body, duplex: 'half' })
        const copy = response.clone()
        const before = [
          new Set([response.body, response.body]).size,
          response.body instanceof ReadableStream,
          response.bodyUsed,
        ]
        let seen = ''
        for await (const part of response.body.pipeThrough(new TextDecoderStream())) seen += part
        await pipeline(Readable.fromWeb(copy.body), fs.createWriteStream('download'))
        await new Response('piped').body.pipeTo(Writable.toWeb(fs.createWriteStream('piped')))
        const again = await response.text().catch(error => error.name)
        return [before, seen, response.bodyUsed, again, ...['download', 'piped'].map(f => fs.readFileSync(f, 'utf8'))]
      },
    ),

  'a reader of a body learns that its connection broke': () =>
    withServer(
      (request, response) => response.write('a', () => setTimeout(() => request.socket.destroy(), 20)),
      async url => {
        const reader = (await fetch(url)).body.getReader()
        return [(await reader.read()).value.length, await reader.read().catch(error => error.message)]
      },
    ),

  async 'node:stream sees the end of a web stream'() {
    let source
    const stream = new ReadableStream({ start: controller => (source = controller) })
    const before = isReadable(stream)
    const ended = new Promise(resolve => finished(stream, error => resolve(error.message)))
    source.error(new Error('broken'))
    return [before, await ended, isReadable(stream)]
  },

  async 'a folder is copied'() {
    fs.mkdirSync('tree/inner', { recursive: true })
    fs.writeFileSync('tree/inner/a', 'new')
    const refused = [
      await codeOf(() => fsp.cp('tree', 'x')),
      await codeOf(() => fsp.cp('tree', 'tree/inner/x', { recursive: true })),
    ]
    await fsp.cp('tree', 'deep/copy', { recursive: true })
    fs.writeFileSync('kept', 'old')
    fs.cpSync('tree/inner/a', 'kept', { force: false })
    const exists = await codeOf(() => fsp.cp('tree/inner/a', 'kept', { force: false, errorOnExist: true }))
    return [refused, exists, ...['deep/copy/inner/a', 'kept'].map(file => fs.readFileSync(file, 'utf8'))]
  },

  'an agent keeps the lists that a subclass adds'() {
    const agent = new http.Agent()
    agent.sockets.name = []
    agent.sockets.name.push(1)
    return { ...agent.sockets }
  },
}
