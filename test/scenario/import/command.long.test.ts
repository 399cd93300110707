import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { fake, nines } from '../../app/cli/fake-environment.js'
import { deployment, imported, tried } from './importing.js'

const withSecrets = [
  'userlist u\n user a password hunter2\nlisten l\n stats auth a:hunter2\n odd hunter2\n server s h cookie hunter2 check\n',
  'server {\n proxy_set_header A hunter2;\n proxy_pass http://u:hunter2@h/hunter2?hunter2;\n}\n',
  `services:
  a:
    command: run --password hunter2 --url=db://u:hunter2,hunter2/@h/hunter2
    environment: { DSN: "Server=h;Password=hunter2", TOKEN_URL: "http://hunter2", WEBHOOK_URL: "http://hunter2.example.org" }
    healthcheck: { test: login hunter2 }
  b: { environment: { A_URL: "db://h?password=x@hunter2", B_URL: "db://u:x;host=hunter2@h", MY_SERVER: "h,password=a@hunter2" } }
`,
  `services:
  r1: { image: "redis:7.2-hunter2", command: "redis-server --requirepass hunter2 --masterauth hunter2:6379" }
  r2: { image: redis, command: redis-server --replicaof r1 6379 --min-replicas-to-write hunter2 }
  p: { image: patroni, environment: { PATRONI_SCOPE: hunter2, SMTP_URL: "smtp://u:hunter2#1@mail", A_URL: "a://u:hunter2" } }
`,
  `${deployment('', 'volumes: [{ name: v, configMap: { name: c } }]', 'lifecycle: { preStop: { sleep: { seconds: 5 } } }')}---
kind: ConfigMap
metadata: { name: c }
data: { a.conf: "password = hunter2:1234\\nlogin hunter2:1234\\nurl: db://u:hunter2@h\\nserver hunter2:12@h" }
`,
  `${deployment('replicas: 2', '', 'lifecycle: { preStop: { exec: { command: [quit, hunter2] } } }, env: [{ name: KEY, value: hunter2 }]')}---\nkind: Secret\nstringData: { a: hunter2 }\n`,
]

it.each(withSecrets)('copies no secret of file %#, and writes a scenario that runs', async a => {
  const { text, err } = await imported({ a })
  expect(text + err).not.toContain('hunter2')
  expect((text + err).split('\n').filter(line => line.length > 80)).toEqual([])
  const { scenario, problems } = loadScenario(text, 'a.yaml')
  expect(problems).toEqual([])
  const result = await runStudy(
    { ...scenario!, trials: 1, horizon: 60e6, traffic: undefined },
    { workers: 1, file: 'a.yaml' },
  )
  expect(result.services).not.toEqual([])
})

it.each(withSecrets)('reads file %# as Windows saves it, and reports it if it is cut off', async a => {
  expect(await tried({ a: `\ufeff${a.replaceAll('\n', '\r\n')}` })).toEqual(await tried({ a }))
  for (let end = 0; end < a.length; end += 17) expect([0, 2]).toContain((await tried({ a: a.slice(0, end) })).code)
})

it.each([
  ['', 'S270', '1:1'],
  ['name: a\nhorizon: 1y\nnodes: {}\nservices: {}', 'S270', '1:1'],
  ['backend b\n  stats auth "$-hunter2"', 'S271', '2:3'],
  ['upstream u {\n server a\n server b;\n}', 'S271', '2:2'],
  ['services:\n  a: *gone', 'S271', '2:6'],
  ['services:\n  a: { extends: a }', 'S271', '2:8'],
  [deployment('replicas: hunter2'), 'S272', '5:3'],
  ['backend b\n  server s h weight 300', 'S272', '2:3'],
  [deployment('{{- if .Values.on }}'), 'S273', '5:3'],
  ['backend b\n{% for s in all %}', 'S273', '2:1'],
  ['kind: Job', 'S274', '1:1'],
])('rejects %j with %s', async (a, problem, place) => {
  const { code, text, err } = await tried({ a })
  expect([code, text]).toEqual([2, ''])
  expect(err).toMatch(new RegExp(`^error\\[${problem}\\].*a:${place}\\n.*help`, 's'))
  expect(err).not.toContain('hunter2')
})

it('writes the file that the argument names, and keeps an existing one', async () => {
  const on = fake({ files: { a: withSecrets[0], '/nines/scenario.schema.json': '{}' } })
  expect(await nines('init --import a out.yaml', on)).toBe(0)
  expect(on.files.get('out.yaml')).toContain('# Imported from a.')
  for (const rest of ['out.yaml', '--list', '--from web-shop', '--import gone']) {
    expect(await nines(`init --import a ${rest}`, on)).toBe(2)
  }
})
