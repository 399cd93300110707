import { createHash } from 'node:crypto'
import { dirname } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import { compile } from '../../src/simulate/cluster/index.js'
import { digestsOfReleases, upgradeResult } from '../../src/stored/index.js'
import { folder } from '../support/comparing.js'
import { filesOf, kept, linesOf } from './kept.js'
import { fieldsMissing, later } from './support/fields.js'

const RELEASES = ['0.7.0', '0.14.0', '0.19.2', '0.23.0', '1.0.0', '1.1.1', '1.2.3', '1.3.0', '1.4.0', '2.0.0']

describe.each(RELEASES)('version %s', release => {
  const all = filesOf(release)

  // Trials name their scenario by its digest, and the causes of their downtime by their numbers.
  it.each(linesOf(`${release}/digests.txt`).map(line => line.split(' ')))(
    'stored trials that would be found for %s',
    (file, digest, count, ids) => {
      const readFile = (path: string) => ({ file: path, text: kept(`${dirname(file)}/${path}`) })
      const scenario = loadScenario(kept(file), file, { readFile }).scenario!
      expect(digestsOfReleases(scenario), 'see src/stored/earlier-digests.ts').toContain(digest)
      const causes = compile(scenario).causes.slice(0, Number(count))
      const hash = createHash('sha256').update(causes.map(({ id }) => id).join('\n'))
      expect(hash.digest('hex').slice(0, 16), 'new causes must come last').toBe(ids)
    },
  )

  const calls = linesOf(`${release}/calls.txt`).flatMap(line =>
    line.includes('> results/') ? [line.split(' > ')] : [],
  )

  it.each(calls)('wrote only fields that `%s` still writes', async (call, file) => {
    const missingWith = async (files: Record<string, string>) =>
      fieldsMissing(JSON.parse(all[file]), JSON.parse((await folder(files).nines(call)).out))
    const missing = await missingWith(all)
    if (!['1.3.0', '1.4.0'].includes(release) || !call.startsWith('run pods.yaml')) return expect(missing).toEqual([])
    // Only a service without outages has `weakBound`. The shop now has those of the service that it calls, unless the call is optional.
    const optional = all['pods.yaml'].replace('{ to: api,', '{ to: api, optional: true,')
    const stillMissing = await missingWith({ ...all, 'pods.yaml': optional })
    expect(missing.filter(field => field !== '.services[].weakBound' || stillMissing.includes(field))).toEqual([])
  })

  const drawn = calls.filter(([call]) => !/^(calc|trace) |--dry-run/.test(call)).map(([, file]) => file)

  it.each(drawn)('wrote %s, which is drawn whole, also with fields of a later version', async file => {
    const result = JSON.parse(all[file])
    const data = /(?<=data-name="result">)[^<]*/
    const pictures: string[] = []
    for (const document of [result, later(result)]) {
      const { out, err } = await folder({ 'r.json': JSON.stringify(document) }).nines('report r.json --light')
      expect(JSON.parse(data.exec(out)?.[0] ?? 'null'), err).toEqual(upgradeResult(document))
      expect(upgradeResult(document)).toMatchObject(document)
      pictures.push(out.replace(data, ''))
    }
    expect(pictures[1]).toBe(pictures[0])
  })
})
