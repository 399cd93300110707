import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { example } from '../real/shards/setting.mjs'

it.each([
  ['slurm', 'Slurm array'],
  ['kubernetes', 'Kubernetes Indexed Job'],
])('the page on shards has the example that test/real/shards/%s.mjs ran', (name, heading) => {
  const file = new URL(`../real/recordings/shards-${name}.json`, import.meta.url)
  // The recorded Job had the default limit on restarts.
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({
    example: example(heading).replace(/^ *backoffLimit.*\n/m, ''),
    equalParts: 20,
  })
})
