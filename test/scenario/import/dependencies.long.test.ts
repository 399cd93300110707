import { describe, expect, it } from 'vitest'
import { deployment, imported } from './importing.js'

const cache = deployment().replaceAll('web', 'cache')
const formats = {
  Kubernetes: (name: string, value: string) =>
    deployment('', '', `env: [{ name: ${name}, value: ${JSON.stringify(value)} }]`) + cache,
  Compose: (name: string, value: string) =>
    `services:\n  web: { environment: { ${name}: ${JSON.stringify(value)} } }\n  cache: { image: c }`,
}

/** Whether `web` depends on `cache`, and the dependencies that are only listed. */
async function outcome(a: string) {
  const { said, facts, text, err } = await imported({ a })
  expect(text + err).not.toContain('hunter2')
  const listed = facts.filter(fact => /: (`web` (refers|names)|an address|a service)/.test(fact))
  return { depends: said.services.web['depends-on']?.cache === 'hard', listed }
}

const FOLLOWED = { depends: true, listed: [] }
const listed = (text: string) => ({ depends: false, listed: [expect.stringContaining(text)] })

describe.each(Object.entries(formats))('a variable of %s', (_, file) => {
  it.each([
    ['VALKEY_ADDR', 'cache:6379'],
    ['KEYCLOAK_URL', 'http://cache/realms/shop'],
    ['PASSPORT_HOST', 'cache'],
    ['TOKEN_SERVICE_URL', 'https://u:hunter2@cache'],
    ['WEBHOOK_TARGET', 'cache:80'],
    ['DB_SECRET', 'postgres://u:hunter2@cache/db'],
    ['EXTERNAL_DB_HOST', 'cache'],
    ['PUBLICATIONS_URL', 'http://cache'],
    ['STORE', 'cache:6379'],
    ['DB_HOST_PRIMARY', 'cache'],
    ['NODES', '0:cache:5432'],
    ['GRPC', 'dns:///cache'],
    ['SQL', 'Server=tcp:cache,1433;Password=hunter2'],
    ['JAVA_OPTS', '-Xmx1g -Dstore.host=cache -Dpassword=hunter2'],
    ['SETTINGS', `{"pad":"${'x'.repeat(3000)}","host":"cache"}`],
    ['BROKERS', 'amqp://u:hunter2@cache,amqp://u:hunter2@web'],
  ])('%s is a dependency', async (name, value) => {
    expect(await outcome(file(name, value))).toEqual(FOLLOWED)
  })

  it.each([
    ['CACHE_DRIVER', 'cache', 'names `cache`'],
    ['CORS_ORIGIN', 'http://cache', 'names `cache`'],
    ['LOGIN', 'hunter2:6379', 'a host that is not in the files'],
    ['JAVA_OPTS', '-Xmx1g -Dstore.host=gone', 'a host that is not in the files'],
    ['DB_HOST', '10.0.0.5', '`10.0.0.5`, which'],
    ['DB_URL', 'postgres://u:hunter2@db.example.org:5432/shop', '`db.example.org`, which'],
    ['SENTRY_DSN', 'hunter2', 'in `SENTRY_DSN` to a host that'],
    ['PAYMENTS', 'api.example.com', '`api.example.com`, which'],
    ['DB_URL', 'postgres://hunter2:12/34@gone/shop', 'in `DB_URL` to a host that'],
    ['DB_HOST', 'db-$STAGE.internal', 'a variable without a value'],
    ['TOKEN_URL', 'http://hunter2', 'a host that is not in the files'],
    ['DB_URL', 'postgres://$UNSET/db', 'a variable without a value'],
  ])('%s: %s is listed', async (name, value, text) => {
    expect(await outcome(file(name, value))).toEqual(listed(text))
  })

  it.each([
    ['STORE_ADDR', 'gone:6379'],
    ['VALKEY_ADDR', 'gone.shop.svc:6379'],
    ['DB_URL', 'jdbc:mysql://gone/shop?password=hunter2'],
    ['SQL', 'Server=gone;Password=hunter2'],
    ['PGPOOL_BACKEND_NODES', '0:gone:5432'],
  ])('%s: %s is a dependency on a provider', async (name, value) => {
    const { said, text } = await imported({ a: file(name, value) })
    expect(text).not.toContain('hunter2')
    expect(said.services).toMatchObject({ web: { 'depends-on': { gone: 'hard' } }, gone: { availability: '99.95%' } })
  })

  it.each([
    ['DB_PASSWORD', 'cache'],
    ['API_KEY', 'hunter2:1234'],
    ['DB_USER', 'cache'],
    ['BASE_IMAGE', 'cache:16'],
    ['SELF_URL', 'db://cache:1234@web'],
    ['LISTEN_ADDR', '0.0.0.0:80'],
    ['OTEL_SERVICE_NAME', 'web'],
  ])('%s: %s is neither', async (name, value) => {
    expect(await outcome(file(name, value))).toEqual({ depends: false, listed: [] })
  })
})

const configMap = (data: string) => `---\nkind: ConfigMap\nmetadata: { name: c }\ndata: { ${data} }\n`

it.each([
  ['env: [{ name: A, value: cache }, { name: B, value: "$(A):6379" }]', FOLLOWED],
  ['args: [--valkey-addr, cache]', FOLLOWED],
  ['command: [sh, -c, "wait-for cache:6379 && run --token hunter2"]', FOLLOWED],
  ['env: [{ name: DB_URL, valueFrom: { secretKeyRef: { name: s, key: k } } }]', listed('a Secret')],
  ['env: [{ name: DB_HOST, valueFrom: { configMapKeyRef: { name: gone, key: k } } }]', listed('a ConfigMap')],
  ['envFrom: [{ configMapRef: { name: gone } }]', listed('a ConfigMap')],
  ['envFrom: [{ secretRef: { name: s } }]', listed('a Secret')],
])('a container with %s', async (container, expected) => {
  expect(await outcome(deployment('', '', container) + cache)).toEqual(expected)
})

it('a host in a mounted ConfigMap is listed', async () => {
  const pod = deployment('', 'volumes: [{ name: v, configMap: { name: c } }]')
  expect(await outcome(pod + cache + configMap('app.ini: "store = cache:6379"'))).toEqual(listed('names `cache`'))
})

it.each([
  ['environment: [DB_HOST]', '', listed('the shell')],
  ['environment: [DB_HOST=172.20.0.5]', 'networks: { n: { ipv4_address: 172.20.0.5 } }', FOLLOWED],
  ['network_mode: "container:store"', 'container_name: store', FOLLOWED],
  ['depends_on: [cache]', 'profiles: [full]', listed('`cache`, which is left out')],
])('a service of Compose with %s', async (web, other, expected) => {
  expect(await outcome(`services:\n  web: { ${web} }\n  cache: { ${other} }`)).toEqual(expected)
})

it('a variable of Compose without a value has that of `.env`', async () => {
  const a = 'services:\n  web: { environment: [VALKEY_ADDR] }\n  cache: { image: c }'
  const { said } = await imported({ a }, { '.env': 'VALKEY_HOST=cache\nVALKEY_ADDR=$VALKEY_HOST:6379' })
  expect(said.services.web['depends-on']).toEqual({ cache: 'hard' })
})
