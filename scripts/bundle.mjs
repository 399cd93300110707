// Bundles the command line into dist/cli, since hundreds of modules take several times longer to load than a few files do.
// The other folders of dist are what importers of the package load. They stay as compiled, except for one worker.
import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { rolldown } from 'rolldown'
import { licencesOf } from './licences.mjs'

const FOLDER = 'dist/cli'

/** What packages load and `nines` never uses, with what stands in its place. */
const INSTEAD = {
  // Its other generators, and `node:crypto` for seeds that nobody gave.
  seedrandom: "import alea from 'seedrandom/lib/alea.js'; export default { alea }",
  // What the terminal can show: `nines` decides that itself.
  '#supports-color': 'export default { stdout: false, stderr: false }',
  // Commands that are programs of their own.
  'node:child_process': 'export default {}',
}

const leaner = {
  name: 'leaner',
  resolveId: (id, from) => (id in INSTEAD && !from?.includes('/src/') ? `\0instead:${id}` : null),
  load: id => (id.startsWith('\0instead:') ? INSTEAD[id.slice('\0instead:'.length)] : null),
}

/** Node scans an imported CommonJS package for its exports, which takes longer than reading most fault trees. */
const requiredSaxes = {
  name: 'required-saxes',
  resolveId: id => (id === 'saxes' ? '\0saxes' : null),
  load: id =>
    id === '\0saxes'
      ? "import { createRequire } from 'node:module'; export const { SaxesParser } = createRequire(import.meta.url)('saxes')"
      : null,
}

const bundle = await rolldown({
  input: {
    main: 'src/app/cli/main.ts',
    worker: 'src/simulate/study/run/worker.ts',
    'search-worker': 'src/check/protocols/search-worker.ts',
  },
  platform: 'node',
  // The first starts its threads from a file of its own. The other is loaded for a few scenarios and files only.
  external: ['tinypool', 'papaparse'],
  // The same code as modules, of which the unused ones can be left out.
  resolve: {
    alias: { yaml: fileURLToPath(new URL('browser/dist/index.js', import.meta.resolve('yaml/package.json'))) },
  },
  plugins: [leaner, requiredSaxes],
})
const { output } = await bundle.write({
  dir: FOLDER,
  cleanDir: true,
  // What most commands share lies in one file, with the helpers of the bundler, and not in twenty small ones.
  codeSplitting: {
    groups: [
      {
        name: 'basics',
        test: /[\\/]src[\\/]base[\\/](units|diagnostics|numerics)[\\/]|seedrandom/,
        minShareCount: 4,
      },
    ],
  },
  entryFileNames: '[name].js',
  chunkFileNames: '[name].js',
  // Text that is ASCII throughout is read faster. Names stay, for the stacks of errors.
  charset: 'ascii',
  comments: false,
})
await bundle.close()

writeFileSync(
  `${FOLDER}/THIRD-PARTY-LICENSES.txt`,
  licencesOf(output, 'The files beside this one contain parts of these packages.'),
)

// A study from a program then starts its threads as fast as the command line does.
const WORKER = "'../../../cli/worker.js'"
writeFileSync('dist/simulate/study/run/worker.js', `export * from ${WORKER}\nexport { default } from ${WORKER}\n`)
