// A folder with a scenario and `nines` on the path, in which the examples of the manual run as they are written.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pause } from '../loopback.mjs'

const root = join(import.meta.dirname, '../../..')

const shop = `version: 1
name: A pair
horizon: 30d
nodes: { web: { count: 2, mtbf: 60d, mttr: 8h } }
services: { shop: { on: web } }
expect: [availability(shop) >= 99.99%]
`

/** The first block of code below a heading of the page on shards. */
export function example(heading) {
  const page = readFileSync(join(root, 'docs/guides/ci.md'), 'utf8')
  return /```\w+\n(.*?)```/s.exec(page.slice(page.indexOf(`## ${heading}\n`)))[1]
}

/** Calls `play` with the folder, and then ends its servers and removes it. */
export async function inFolder(play) {
  const folder = mkdtempSync(join(tmpdir(), 'nines-real-'))
  const bin = join(folder, 'bin')
  mkdirSync(bin)
  const nines = `#!/bin/sh\nexec '${process.execPath}' '${join(root, 'dist/cli/main.js')}' "$@"\n`
  writeFileSync(join(bin, 'nines'), nines, { mode: 0o755 })
  const env = { ...process.env, PATH: `${bin}:${process.env.PATH}` }
  const options = { cwd: folder, env, encoding: 'utf8' }
  const servers = []
  const shell = script => execFileSync('sh', ['-ec', script], options).trim()
  const setting = {
    folder,
    env,
    shell,
    attempt: script => spawnSync('sh', ['-ec', script], options),
    write: (name, text) => writeFileSync(join(folder, name), text, { mode: 0o600 }),
    start(command, args) {
      const log = openSync(join(folder, `${command}.log`), 'a')
      const server = spawn(command, args, { ...options, stdio: ['ignore', log, log] })
      servers.unshift({ server, ended: new Promise(done => server.once('close', done)) })
    },
    async until(script, seconds) {
      for (const end = Date.now() + seconds * 1000; Date.now() < end; await pause(500))
        if (setting.attempt(script).status === 0) return
      throw new Error(`not within ${seconds} s: ${script}\n${shell('tail -n 8 *.log')}`)
    },
  }
  try {
    setting.write('shop.yaml', shop)
    await play(setting)
  } finally {
    for (const { server, ended } of servers) {
      server.kill('SIGTERM')
      const timer = setTimeout(() => server.kill('SIGKILL'), 10_000)
      await ended
      clearTimeout(timer)
    }
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Throws unless `report.md` and the merged parts have the bytes of one run. */
export function compareWithOneRun({ shell }) {
  shell(`nines merge part-*.json -o merged.json
    for format in md json; do nines run shop.yaml --trials 100000 -o single.$format; done
    cmp report.md single.md
    cmp merged.json single.json`)
  return Number(shell('ls part-*.json | wc -l'))
}

export function save(name, recording) {
  console.log(recording)
  writeFileSync(join(root, `test/real/recordings/shards-${name}.json`), `${JSON.stringify(recording, null, 2)}\n`)
}
