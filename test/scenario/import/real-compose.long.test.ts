import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { projectOf, SEEDS } from '../../real/compose/projects.mjs'
import { imported } from './importing.js'

const RECORDED = JSON.parse(readFileSync(new URL('../../real/recordings/compose.json', import.meta.url), 'utf8'))

it('generated projects have the replicas and restart policies of `docker compose config`', async () => {
  const found = {}
  for (const seed of SEEDS) {
    const { main, files } = projectOf(seed)
    const { said } = await imported({ [main]: files[main] }, files)
    found[seed] = Object.entries(said.nodes)
      .map(([name, { count, mttr }]) => `${name} ${count} ${mttr.constant === undefined ? 'no' : 'always'}`)
      .sort()
      .join(', ')
  }
  expect(found).toEqual(RECORDED.services)
})
