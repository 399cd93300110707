// Writes what `docker compose config` makes of the generated projects to recordings/compose.json.
//
//   node test/real/compose/record.mjs PATH-OF-docker-compose
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { projectOf, SEEDS } from './projects.mjs'

const compose = (cwd, ...args) => execFileSync(process.argv[2], args, { cwd, env: {}, encoding: 'utf8', stdio: 'pipe' })

function record(seed) {
  const folder = mkdtempSync(join(tmpdir(), 'compose-'))
  for (const [path, text] of Object.entries(projectOf(seed).files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const { services } = JSON.parse(compose(folder, '-p', 'generated', 'config', '--format', 'json'))
  rmSync(folder, { recursive: true })
  return Object.entries(services).map(([name, { scale, restart = 'no' }]) => `${name} ${scale} ${restart}`)
}

const recording = {
  version: compose(tmpdir(), 'version', '--short').trim(),
  services: Object.fromEntries(SEEDS.map(seed => [seed, record(seed).sort().join(', ')])),
}
writeFileSync(new URL('../recordings/compose.json', import.meta.url), `${JSON.stringify(recording, null, 2)}\n`)
