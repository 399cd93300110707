import { dirname, join, relative, resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { rolldown } from 'rolldown'
import { MODULES, ROOT, runNode } from './run-node.mjs'

/** Only TypeScript outside src is bundled. The source is loaded from the modules of the build, where its workers are. */
const againstBuild = {
  name: 'against-build',
  resolveId(id, importer) {
    if (importer === undefined) return null
    if (!id.startsWith('.')) return { id, external: true }
    const [folder, ...path] = relative(ROOT, resolve(dirname(importer), id)).split(sep)
    return folder === 'src' ? { id: pathToFileURL(join(MODULES, ...path)).href, external: true } : null
  },
  // Modules find files by their own place, not by that of the bundle.
  transform: (code, id) => code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)),
}

/** Rebuilds the package, and makes a file that Node can run from a script in TypeScript. */
export async function bundleScript(input, file) {
  runNode('scripts/build.mjs', '--modules')
  const bundle = await rolldown({ input, platform: 'node', plugins: [againstBuild] })
  await bundle.write({ file })
  await bundle.close()
}
