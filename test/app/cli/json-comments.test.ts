import { describe, expect, it } from 'vitest'
import { commentInJson } from '../../../src/base/diagnostics/index.js'
import { parseResult } from '../../../src/results/json/index.js'
import { folder, server } from '../../support/comparing.js'

describe.each([
  ['//', '// made on Monday\n{ "kind": "Deployment" }', 1],
  ['//', '{\n  "name": "http://a/*",\n  "seed": 1 // for now\n}', 3],
  ['/*', '{\r\n  "name": "a\\"", /* "trials": 3, */ "seed": 1\r\n}', 2],
  ['/*', '/* one\n   two */\n[]', 1],
])('a comment %s in %j', (mark, text, line) => {
  const why = `\`${mark}\` begins a comment, which JSON does not allow`

  it.each([
    'validate a.json',
    'calc credit 99% --tiers a.json',
    'init - --import a.json',
    'report a.json',
    'merge a.json',
    'compare one.yaml --baseline a.json',
  ])('is named by `%s`', async command => {
    const { code, err } = await folder({ 'a.json': text, 'one.yaml': server() }).nines(command)
    expect([code, err]).toEqual([2, expect.stringContaining(why)])
    expect(err).toMatch(new RegExp(`a.json:${line}:|\\(line ${line}\\)`))
  })

  it('is named by parseResult', () => {
    expect(parseResult(text)).toMatchObject({ ok: false, reason: `not JSON: ${why} (line ${line})` })
  })
})

it.each(['{ name: http://a }', 'name: a // b', '{ "name": "a // b" } # c // d', '{ "name": "a // b'])(
  '%j has no comment of JSON',
  text => expect(commentInJson(text)).toBeNull(),
)

it('a history may have comments', async () => {
  const event = (type: string, f: string, value: string) => `{"process":0,"type":"${type}","f":"${f}","value":${value}}`
  const events = [
    event('invoke', 'write', '1/* first */'),
    event('ok', 'write', '1// done\n'),
    event('invoke', 'read', 'null'),
  ]
  const { nines } = folder({
    'stale.json': `/* of\n Monday */\n[${[...events, event('ok', 'read', '2')]}]`,
    'open.json': `[${events} /* rest`,
  })
  expect((await nines('check stale.json')).code).toBe(1)
  expect(await nines('check open.json')).toMatchObject({
    code: 2,
    err: expect.stringContaining('comment is not closed'),
  })
})
