// Bundles the library, the command and the workers into dist. They share their code, which lies in dist/chunks.
// Hundreds of modules would take several times longer to load than a few files do.
import { chmodSync, writeFileSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { rolldown } from 'rolldown'
import { ENTRIES } from './entries.mjs'
import { licencesOf } from './licences.mjs'

/** What packages load and `nines` never uses, with what stands in its place. */
const INSTEAD = {
  // Its other generators, and `node:crypto` for seeds that nobody gave.
  seedrandom: "import alea from 'seedrandom/lib/alea.js'; export default { alea }",
  // What the terminal can show: `nines` decides that itself.
  '#supports-color': 'export default { stdout: false, stderr: false }',
  // Commands that are programs of their own.
  'node:child_process': 'export default {}',
}

/** The path is relative, so that the names of the folders above the clone do not count. */
const isInPackage = file => relative('.', file).split(sep).includes('node_modules')

const leaner = {
  name: 'leaner',
  resolveId: (id, from) => (id in INSTEAD && isInPackage(from) ? `\0instead:${id}` : null),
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

/**
 * Each file costs about half a millisecond at the start. So what many commands share lies in a few files, and not in
 * fifty small ones. A module joins its group if at least `minShareCount` entries and commands use it.
 */
const GROUPS = [
  [
    'basics',
    /src.base.(units|diagnostics|numerics).|src.results.(version|metrics|run.(maintenance|scenario-warnings))|seedrandom/,
    4,
  ],
  ['distributions', /src.base.(distributions|options|random)./, 8],
  // A group takes along all that its modules import, so the last one would hold these. Only JSON needs them.
  ['result-schemas', /node_modules.zod|src.results.*(schema|stored|later-fields)/, 1],
  ['algorithms', /src.algorithms./, 12],
  ['scenario-queries', /src.scenario.(services|faults|targets|traffic|monitoring)./, 12],
].map(([name, test, minShareCount]) => ({ name, test, minShareCount }))

const bundle = await rolldown({
  input: {
    ...Object.fromEntries(ENTRIES.map(entry => [entry, `src/${entry}.ts`])),
    'cli/main': 'src/app/cli/main.ts',
    // A pool looks for its worker beside its own file.
    'chunks/worker': 'src/simulate/study/run/worker.ts',
    'chunks/search-worker': 'src/check/protocols/search-worker.ts',
    'chunks/hooks': 'src/base/modules/hooks.ts',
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
  dir: 'dist',
  codeSplitting: { groups: GROUPS },
  entryFileNames: '[name].js',
  chunkFileNames: 'chunks/[name].js',
  // Text that is ASCII throughout is read faster. Names stay, for the stacks of errors.
  charset: 'ascii',
  comments: false,
})
await bundle.close()

writeFileSync(
  `dist/chunks/THIRD-PARTY-LICENSES.txt`,
  licencesOf(output, 'The files beside this one contain parts of these packages.'),
)

// npx sets this mode only when it first links the checkout, and a build replaces the file.
chmodSync('dist/cli/main.js', 0o755)
