// Strips the types from each file of src, into .cache/modules. Tests and scripts load these, because the bundle has
// only the public names. They are not part of the package.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'rolldown/utils'
import { MODULES } from '../run-node.mjs'

const OPTIONS = {
  sourcemap: true,
  // As in tsconfig.json, which would be looked up again for each file.
  tsconfig: false,
  target: 'es2025',
  assumptions: { setPublicClassFields: true },
  typescript: { onlyRemoveTypeImports: true, removeClassFieldsWithoutInitializer: true },
}

for (const name of readdirSync('src', { recursive: true }).filter(name => name.endsWith('.ts'))) {
  const source = join('src', name)
  // For a tagged template with `</script`, the transform would import a helper that is not installed.
  const text = readFileSync(source, 'utf8').replaceAll('</script', '<\\/script')
  const { code, map, errors } = transformSync(source, text, OPTIONS)
  if (errors.length > 0) throw errors[0]
  const file = join(MODULES, name.replace(/\.ts$/, '.js'))
  mkdirSync(dirname(file), { recursive: true })
  // With a map, stack traces and breakpoints point to the source.
  const sources = [relative(dirname(file), source).replaceAll(sep, '/')]
  const encoded = Buffer.from(JSON.stringify({ ...map, sources, sourcesContent: undefined })).toString('base64')
  writeFileSync(file, `${code}\n//# sourceMappingURL=data:application/json;base64,${encoded}\n`)
}

// A thread starts five times as fast from the bundle.
const worker = JSON.stringify(pathToFileURL('dist/chunks/worker.js').href)
writeFileSync(
  join(MODULES, 'simulate/study/run/worker.js'),
  `export * from ${worker}\nexport { default } from ${worker}\n`,
)
