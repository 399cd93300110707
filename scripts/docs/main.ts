// Generates each page below the folder that the argument names. scripts/docs.mjs bundles and runs this file.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { scenarioJsonSchema } from '../../src/scenario/index.js'
import { type PageGenerator, read } from './blocks.js'
import { commandsPage } from './commands.js'
import { withConsoleOutput } from './console.js'
import { scenariosPage } from './examples.js'
import { glossaryPage } from './glossary.js'
import { grafanaDashboard } from './grafana-dashboard.js'
import { leapPage } from './leap.js'
import { limitsPage } from './limits.js'
import { ownProtocolPage, withProtocolFiles } from './own-protocol.js'
import { presetsPage } from './presets.js'
import { protocolPage } from './protocols.js'
import { resultsSchema } from './results-schema.js'
import { scenarioPages } from './scenario-reference.js'
import { startingValuesPage } from './starting-values.js'
import { overviewPage } from './topics.js'

const PAGES: Readonly<Record<string, PageGenerator>> = {
  // Indentation would be three quarters of this file. The line breaks stay, so that its changes can be read.
  'scenario.schema.json': () => `${JSON.stringify(scenarioJsonSchema(), null, 1).replace(/^ +/gm, '')}\n`,
  'results.schema.json': resultsSchema,
  'scenarios/README.md': scenariosPage,
  ...scenarioPages,
  'docs/reference/cli.md': commandsPage,
  'docs/glossary.md': glossaryPage,
  'docs/guides/grafana-dashboard.json': grafanaDashboard,
  'docs/limits.md': limitsPage,
  'docs/model/overview.md': overviewPage,
  'docs/model/nodes.md': startingValuesPage,
  'docs/method/simulation.md': leapPage,
  'docs/systems/README.md': presetsPage,
  'docs/protocols/raft.md': page => protocolPage(page, 'raft'),
  'docs/protocols/paxos.md': page => protocolPage(page, 'paxos'),
  'docs/protocols/zab.md': page => protocolPage(page, 'zab'),
  'docs/protocols/vsr.md': page => protocolPage(page, 'vsr'),
  'docs/protocols/own.md': ownProtocolPage,
  'docs/protocols/log.md': withProtocolFiles,
}

const [out, ...wanted] = process.argv.slice(2)
const withCommands = ['README.md', ...readdirSync('docs', { recursive: true }).map(name => `docs/${name}`)]
  .filter(path => path.endsWith('.md') && read(path).includes('```console'))
  .sort()
const paths = [...new Set([...withCommands.filter(path => !(path in PAGES)), ...Object.keys(PAGES)])]

function save(path: string, text: string): void {
  mkdirSync(dirname(join(out, path)), { recursive: true })
  writeFileSync(join(out, path), text)
}

for (const path of paths.filter(one => wanted.length === 0 || wanted.includes(one))) {
  try {
    const before = read(path)
    const text = withConsoleOutput(await (PAGES[path]?.(before) ?? before), (name, svg) =>
      save(`docs/pictures/${name}`, svg),
    )
    save(path, text)
    console.log(`${text === before ? 'same   ' : 'changed'} ${path}`)
  } catch (error) {
    console.error(`failed  ${path}:`, error)
    process.exitCode = 1
  }
}
