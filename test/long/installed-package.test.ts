import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { packageExports } from '../repository/package-exports.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'

const root = fileURLToPath(new URL('../../', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'nines-installed-'))
const elsewhere = mkdtempSync(join(tmpdir(), 'nines-from-git-'))
const npm = (args: string[], cwd: string) => execFileSync('npm', [...args, '--ignore-scripts'], { cwd, stdio: 'pipe' })

/** A protocol that uses the package it runs under. */
const MODULE = `import { version } from 'nines'
import { raft } from 'nines/protocols'

export const protocol = { ...raft, name: 'my-raft' }
export const settings = {
  heartbeat: { is: 'duration', default: '100ms', about: 'time between heartbeats of nines ' + version },
  electionTimeout: { is: 'law', default: '1s..2s', about: 'silence after which a member stands for election' },
}
`
const serviceWith = (protocol: string) => `version: 1
name: own
horizon: 1y
trials: ${sized(50, 250)}
nodes: { box: { count: 3, mtbf: 10d, mttr: 10m } }
services: { store: { on: box, protocol: ${protocol} } }
`

beforeAll(() => {
  npm(['pack', '--pack-destination', folder], root)
  const [archive] = readdirSync(folder)
  writeFileSync(join(folder, 'package.json'), '{ "private": true }\n')
  npm(['install', `./${archive}`, '--prefer-offline', '--no-audit', '--no-fund'], folder)
  writeFileSync(join(folder, 'my-raft.mjs'), MODULE)
  writeFileSync(join(folder, 'own.yaml'), serviceWith('{ own: { name: my-raft } }'))
  writeFileSync(
    join(folder, 'own.xml'),
    '<opsa-mef><define-fault-tree name="t"><define-gate name="g"><event name="e"/>' +
      '</define-gate><define-basic-event name="e"><float value="0.1"/></define-basic-event></define-fault-tree></opsa-mef>',
  )
  writeFileSync(join(folder, 'repairs.csv'), 'minutes\n5\n9\n')
  writeFileSync(
    join(folder, 'measured.yaml'),
    'version: 1\nname: measured\nhorizon: 1y\nnodes: { web: { mtbf: 60d, mttr: { empirical: { csv: repairs.csv, unit: m } } } }\n',
  )
}, 600_000)

afterAll(() => {
  for (const path of [folder, elsewhere]) rmSync(path, { recursive: true, force: true })
})

function nines(...args: string[]) {
  const run = spawnSync(join(folder, 'node_modules/.bin/nines'), args, { cwd: folder, encoding: 'utf8' })
  // On a slow machine a run names its stages, each after the seconds that it has taken.
  const messages = run.stderr.replace(/^\d+s {2}.*\n/gm, '')
  expect(messages).toMatch(args.includes('-o') ? /^(PASS .*\nwrote .*\n)?$/ : /^$/)
  return run
}

/** The errors of a program that imports every entry. It has the compiler's defaults, and not even the types of Node. */
function typeErrorsIn(cwd: string): string {
  const program = [
    ...packageExports().map(({ name }, i) => `export * as entry${i} from '${name}'`),
    "import { runFile } from 'nines'",
    "const { result } = await runFile('shop.yaml', { trials: 5 })",
    'export const verdict: string | undefined = result?.verdict',
    '// @ts-expect-error: the types are not `any`',
    'export const events: string | undefined = result?.events',
  ]
  writeFileSync(join(cwd, 'consumer.mts'), program.join('\n'))
  const args = [join(root, 'node_modules/typescript/bin/tsc'), '--noEmit', 'consumer.mts']
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
  return stdout + stderr
}

costly(
  'has protocol modules that a test in strict TypeScript can import',
  async () => {
    const shipped = join(folder, 'node_modules/nines/docs/own-protocol')
    const modules = readdirSync(shipped).filter(name => /^[\w-]+\.mjs$/.test(name))
    cpSync(shipped, join(folder, 'own'), { recursive: true })
    const checks = await Promise.all(
      modules.map(async (name, i) => {
        const exported = Object.keys(await import(join(shipped, name))).map(key => `m${i}.${key}`)
        return `import * as m${i} from './own/${name}'\ncheckProtocol(m${i})\nexport const all${i} = [${exported}]`
      }),
    )
    writeFileSync(join(folder, 'strict.mts'), ["import { checkProtocol } from 'nines/testing'", ...checks].join('\n'))
    const args = [
      join(root, 'node_modules/typescript/bin/tsc'),
      '--noEmit',
      '--strict',
      '--module',
      'nodenext',
      'strict.mts',
    ]
    expect(modules).toHaveLength(6)
    expect(spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }).stdout).toBe('')
  },
  120_000,
)

costly('is built when it is installed from a git URL', () => {
  const [repository, user] = ['repository', 'user'].map(name => join(elsewhere, name))
  for (const path of [
    'src',
    'scripts',
    'package.json',
    'package-lock.json',
    'tsconfig.json',
    'scenario.schema.json',
    '.gitignore',
    '.npmrc',
  ])
    cpSync(join(root, path), join(repository, path), { recursive: true })
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com']
  for (const args of [['init'], ['add', '.'], [...author, 'commit', '--no-gpg-sign', '-qm', 'All']])
    execFileSync('git', args, { cwd: repository, stdio: 'pipe' })
  mkdirSync(user)
  writeFileSync(join(user, 'package.json'), '{ "private": true }\n')
  execFileSync('npm', ['install', `git+file://${repository}`, '--prefer-offline', '--no-audit'], {
    cwd: user,
    stdio: 'pipe',
  })
  expect(typeErrorsIn(user)).toBe('')
  expect(execFileSync(join(user, 'node_modules/.bin/nines'), ['calc', '99.99%'], { encoding: 'utf8' })).toContain(
    '52m 34s',
  )
})

describe('the package, installed from its archive', () => {
  costly('has types that compile, without those of the simulated world', () => {
    expect(typeErrorsIn(folder)).toBe('')
    const has = (path: string) => existsSync(join(folder, 'node_modules/nines/dist', path))
    expect([has('simulate/study'), has('simulate/cluster')]).toEqual([true, false])
  })

  it('has its code once: the library and the command share their chunks', () => {
    const files = readdirSync(join(folder, 'node_modules/nines/dist'), { recursive: true, encoding: 'utf8' })
    const entries = files.filter(file => file.endsWith('.js') && !/^(chunks|studio)\b/.test(file))
    expect(entries).toHaveLength(packageExports().length + 1)
  })

  it('runs a protocol that imports the package, on one thread and on two', () => {
    const runs = ['1', '2'].map(workers =>
      nines('run', 'own.yaml', '--protocol', 'my-raft.mjs', '--workers', workers, '--format', 'json'),
    )
    expect(runs.map(({ status }) => status)).toEqual([0, 0])
    expect(runs[1].stdout).toBe(runs[0].stdout)
    const { events, services } = JSON.parse(runs[0].stdout)
    // Enough for the second thread to be started.
    expect(events).toBeGreaterThan(sized(200_000, 1_000_000))
    expect(services[0].outages.count).toBeGreaterThan(sized(200, 1000))
  })

  costly('passes the tests of docs/protocols/own.md and log.md', () => {
    cpSync(join(folder, 'node_modules/nines/docs/own-protocol'), join(folder, 'lease'), { recursive: true })
    const env = { ...process.env, NO_COLOR: '1' }
    const run = spawnSync(join(root, 'node_modules/.bin/vitest'), ['run', 'lease/'], {
      cwd: folder,
      encoding: 'utf8',
      env,
    })
    expect(run.stdout + run.stderr).toMatch(/Tests +5 passed \(5\)/)
  })

  it('finds the libraries that stay outside its bundle', () => {
    expect(nines('solve', 'own.xml').stdout).toContain('0.1')
    expect(nines('validate', 'measured.yaml').stdout).toContain('valid')
  })

  it('writes a web page with the simulator', () => {
    expect(nines('run', 'web-shop', '--format', 'html', '-o', 'shop.html').status).toBe(0)
  })

  it('calculates, explains and shows its help', () => {
    expect(nines('calc', '99.99%').stdout).toMatch(/year.*52m 34s/)
    expect(nines('explain', 'S101').stdout).toContain('S101')
    expect(nines('--help').stdout).toContain('Exit codes')
  })
})
