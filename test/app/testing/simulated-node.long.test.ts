import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { ownTraits } from '../../../src/algorithms/protocols/own-traits.js'
import { callbackProtocol } from '../../../src/app/testing/adapters/index.js'
import { Host } from '../../../src/check/protocols/host/host.js'
import { Monitor } from '../../../src/check/protocols/properties/monitor.js'
import { LivenessPhase } from '../../../src/check/protocols/search/liveness-phase.js'
import { plainSubject } from '../../../src/check/protocols/subject.js'

const folder = mkdtempSync(join(tmpdir(), 'nines-node-'))
afterAll(() => rmSync(folder, { recursive: true }))

const programs = JSON.stringify(join(import.meta.dirname, 'node-programs.cjs'))

const inNode = JSON.parse(
  execFileSync(
    process.execPath,
    [
      '-e',
      `(async () => { const seen = {}
        for (const [name, run] of Object.entries(require(${programs}))) seen[name] = await run()
        process.stdout.write(JSON.stringify(seen), () => process.exit()) })()`,
    ],
    { cwd: mkdtempSync(join(folder, 'real-')), encoding: 'utf8', timeout: 50_000 },
  ),
)

const entry = join(folder, 'entry.cjs')
writeFileSync(
  entry,
  `exports.start = async ({ config }) => ({ seen: JSON.stringify(await require(${programs})[config.name]()) })`,
)
const protocol = callbackProtocol({ name: 'test', entry: pathToFileURL(entry), leaders: 'several' })

describe('the simulated modules give the observations of Node', () => {
  it.each(Object.keys(inNode))('%s', name => {
    const subject = { ...plainSubject(protocol, { members: 1, name }, ownTraits, ['a']), tick: 100 }
    const monitor = new Monitor(subject)
    const host = new Host(subject, [], { draw: () => 0 }, monitor)
    host.start()
    new LivenessPhase(host, false).wait(5_000_000)
    expect(monitor.violation).toBeNull()
    expect(JSON.parse(host.members[0].state.member.seen)).toEqual(inNode[name])
    expect(readdirSync(folder)).toHaveLength(2)
  })
})
