// Bundles what `callbackProtocol` loads at its first use: the simulated modules of Node.
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { rolldown } from 'rolldown'
import { licencesOf } from './licences.mjs'

const FOLDER = resolve('src/app/testing/simulated-node')
const installed = createRequire(import.meta.url).resolve

/** Node's own streams and events make promises and ticks on the real event loop. */
const INSTEAD = {
  'node:stream': installed('readable-stream/lib/stream'),
  stream: installed('readable-stream/lib/stream'),
  'node:events': installed('events/'),
  events: installed('events/'),
  'process/': join(FOLDER, 'process.ts'),
  'abort-controller': join(FOLDER, 'abort.ts'),
  'string_decoder/': { id: 'node:string_decoder', external: true },
}

const bundle = await rolldown({
  input: join(FOLDER, 'main.ts'),
  platform: 'node',
  plugins: [{ name: 'instead', resolveId: id => INSTEAD[id] }],
  treeshake: { moduleSideEffects: true },
})
const { output } = await bundle.write({ file: 'dist/chunks/simulated-node.cjs', format: 'cjs', comments: false })
await bundle.close()
writeFileSync(
  'dist/chunks/THIRD-PARTY-LICENSES.txt',
  licencesOf(output, 'The file simulated-node.cjs contains parts of these packages.'),
)
