// Bundles src/app/studio into dist/studio: the scripts and the style sheet that reports and `nines studio` carry inline.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { deflateSync } from 'fflate'
import { rolldown } from 'rolldown'
import { licencesOf } from './licences.mjs'

const FOLDER = 'dist/studio'

/** What the simulator uses of Node, with what stands in its place in a browser. */
const INSTEAD = {
  seedrandom: "import alea from 'seedrandom/lib/alea.js'; export default { alea }",
  // A study with one worker starts no threads.
  tinypool: 'export const Tinypool = null',
  // Only the readers of CSV files and of PromQL call `require`.
  'node:module': `import papaparse from 'papaparse'
    import { parser } from '@prometheus-io/lezer-promql'
    export const createRequire = () => name => (name === 'papaparse' ? papaparse : { parser })`,
}

const withoutNode = {
  name: 'without-node',
  resolveId(id, from) {
    if (id in INSTEAD) return `\0instead:${id}`
    if (id.startsWith('node:')) throw new Error(`${from} imports ${id}, which a browser does not have`)
    return null
  },
  load: id => (id.startsWith('\0instead:') ? INSTEAD[id.slice('\0instead:'.length)] : null),
  // The package declares no side effects, but this module exists for its effect.
  transform: (_, id) => (id.endsWith('jitless.ts') ? { moduleSideEffects: true } : null),
}

async function build(name, input) {
  const transform = { define: { 'import.meta.url': '""' } }
  const bundle = await rolldown({ input, platform: 'browser', transform, plugins: [withoutNode] })
  const { output } = await bundle.generate({
    format: 'iife',
    minify: true,
    codeSplitting: false,
    comments: false,
    strict: true,
  })
  await bundle.close()
  const { code } = output[0]
  // The worker is most of a page, so it is compressed. The bytes of Node's zlib vary with the version and the processor.
  if (name === 'worker')
    writeFileSync(`${FOLDER}/worker.txt`, Buffer.from(deflateSync(Buffer.from(code))).toString('base64'))
  // The others lie in a script element, whose parser would act on these.
  else if (/<\/script|<!--|[\0\r]/i.test(code)) throw new Error(`${name} cannot be inline`)
  else writeFileSync(`${FOLDER}/${name}.js`, code)
  return output
}

mkdirSync(FOLDER, { recursive: true })
const light = await build('light', 'src/app/studio/light.ts')
const main = [
  ...(await build('main', 'src/app/studio/main.ts')),
  ...(await build('worker', 'src/app/studio/worker/main.ts')),
]
for (const [name, output] of Object.entries({ light, main }))
  writeFileSync(
    `${FOLDER}/${name}-licences.txt`,
    licencesOf(output, 'The scripts of this page contain parts of these packages.'),
  )

const sheets = ['report', 'charts', 'traffic', 'controls', 'system', 'viewer', 'workbench', 'start'].map(name =>
  readFileSync(`src/app/studio/styles/${name}.css`, 'utf8'),
)
writeFileSync(
  `${FOLDER}/style.css`,
  sheets
    .join('')
    .replace(/\/\*.*?\*\//gs, '')
    .replace(/\s+/g, ' '),
)
