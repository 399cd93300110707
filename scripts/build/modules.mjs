// Strips the types from each file of src, into .cache/modules. Tests and scripts load these, because the bundle has
// only the public names. They are not part of the package.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'rolldown/utils'
import { MODULES } from '../run-node.mjs'

const OPTIONS = {
  // As in tsconfig.json, which would be looked up again for each file.
  tsconfig: false,
  target: 'es2022',
  assumptions: { setPublicClassFields: true },
  typescript: { onlyRemoveTypeImports: true, removeClassFieldsWithoutInitializer: true },
}

for (const name of readdirSync('src', { recursive: true }).filter(name => name.endsWith('.ts'))) {
  const source = join('src', name)
  // For a tagged template with `</script`, the transform would import a helper that is not installed.
  const text = readFileSync(source, 'utf8').replaceAll('</script', '<\\/script')
  const { code, errors } = transformSync(source, text, OPTIONS)
  if (errors.length > 0) throw errors[0]
  const file = join(MODULES, name.replace(/\.ts$/, '.js'))
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, code)
}

// A thread starts five times as fast from the bundle.
const worker = JSON.stringify(pathToFileURL('dist/chunks/worker.js').href)
writeFileSync(
  join(MODULES, 'simulate/study/run/worker.js'),
  `export * from ${worker}\nexport { default } from ${worker}\n`,
)
