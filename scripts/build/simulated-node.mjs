// Bundles what `callbackProtocol` loads at its first use: the simulated modules of Node, and the TypeScript compiler.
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

async function write(input, name, plugins) {
  const bundle = await rolldown({ input, platform: 'node', plugins, treeshake: { moduleSideEffects: true } })
  const { output } = await bundle.write({ file: `dist/chunks/${name}.cjs`, format: 'cjs', comments: false })
  await bundle.close()
  return output
}

const outputs = await Promise.all([
  write(join(FOLDER, 'main.ts'), 'simulated-node', [{ name: 'instead', resolveId: id => INSTEAD[id] }]),
  write('sucrase', 'sucrase', []),
])
writeFileSync(
  'dist/chunks/THIRD-PARTY-LICENSES-CJS.txt',
  licencesOf(outputs.flat(), 'The two CommonJS files beside this one contain parts of these packages.'),
)
