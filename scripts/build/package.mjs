// Bundles the library, the command and the workers into dist. They share their code, which lies in dist/chunks.
// Hundreds of modules would take several times longer to load than a few files do.
import { chmodSync, readFileSync } from 'node:fs'
import { rolldown } from 'rolldown'
import { ENTRIES } from './entries.mjs'

const DEPENDENCIES = Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).dependencies)

/**
 * Each file costs about half a millisecond at the start. So what many commands share lies in a few files, and not in
 * fifty small ones. A module joins its group if at least `minShareCount` entries and commands use it.
 */
const GROUPS = [
  // Without the modules whose packages few commands need.
  [
    'basics',
    /src.base.(units|diagnostics(?!.(index|decode-text|json-comment))|numerics).|src.results.(version|metrics|run.(maintenance|scenario-warnings))/,
    4,
  ],
  ['distributions', /src.base.(distributions|options|random)./, 8],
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
  },
  platform: 'node',
  external: id => DEPENDENCIES.some(name => id === name || id.startsWith(`${name}/`)),
  // A chunk then imports only the packages that its own code uses.
  treeshake: { moduleSideEffects: [{ external: true, sideEffects: false }] },
})
await bundle.write({
  dir: 'dist',
  codeSplitting: { groups: GROUPS },
  entryFileNames: '[name].js',
  chunkFileNames: 'chunks/[name].js',
  // Text that is ASCII throughout is read faster. Names stay, for the stacks of errors.
  charset: 'ascii',
  comments: false,
})
await bundle.close()

// npx sets this mode only when it first links the checkout, and a build replaces the file.
chmodSync('dist/cli/main.js', 0o755)
