// Writes the pages of the docs that are generated, wholly or in part.
//
//   npm run docs                  all pages that scripts/docs/main.ts lists, and all that have a block `console`
//   npm run docs -- PAGE...       only these, by their paths
//   npm run docs -- measured      first copies the pages that long tests left in .cache/measured to reports/measured
//   npm run docs -- --out FOLDER  writes below FOLDER, and leaves the repository as it is; pages may follow
import { copyFileSync, existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { bundleScript } from './bundle.mjs'
import { ROOT, runNode } from './run-node.mjs'

const MEASURED = '.cache/measured'
const BUNDLE = '.cache/docs/main.mjs'

function copyMeasuredPages() {
  const names = existsSync(MEASURED) ? readdirSync(MEASURED).filter(name => name.endsWith('.md')) : []
  if (names.length === 0) fail(`${MEASURED} has no pages. reports/measured/README.md names the tests that write them.`)
  for (const name of names) {
    copyFileSync(join(MEASURED, name), join('reports/measured', name))
    console.log(`copied reports/measured/${name}`)
  }
}

function fail(message) {
  console.error(message)
  process.exit(2)
}

const args = process.argv.slice(2)
const out = args.length > 1 && args[0] === '--out' ? resolve(args.splice(0, 2)[1]) : undefined
process.chdir(ROOT)
const pages = args.every(arg => /\.(md|json)$/.test(arg)) ? args : []
if (args.join(' ') === 'measured') copyMeasuredPages()
else if (args.length > pages.length) fail('usage: npm run docs [-- PAGE... | -- measured | -- --out FOLDER [PAGE...]]')

await bundleScript('scripts/docs/main.ts', BUNDLE)
runNode(BUNDLE, out ?? ROOT, ...pages)
