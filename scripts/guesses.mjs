// Measures the share of ranges and `--against` on systems with a closed form, for docs/method/guesses.md.
//
//   node scripts/guesses.mjs [shares | records]
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { bundleScript } from './bundle.mjs'
import { ROOT } from './run-node.mjs'

const file = join(ROOT, '.cache', 'guesses', 'measure.mjs')
await bundleScript(join(ROOT, 'scripts', 'guesses', 'measure.ts'), file)
await import(pathToFileURL(file).href)
