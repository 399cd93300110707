import { describe, expect, it } from 'vitest'
import { deployment, imported } from './importing.js'

describe('a volume of a pod', () => {
  const mounted = (source: string, mount = 'mountPath: /srv/records') =>
    deployment('', `volumes: [{ name: v, ${source} }]`, `volumeMounts: [{ name: v, ${mount} }]`)
  const CLAIM = 'persistentVolumeClaim: { claimName: records }'
  const claimed = (mount: string) =>
    deployment('volumeClaimTemplates: [{ metadata: { name: v } }]', '', mount).replace('Deployment', 'StatefulSet')
  const statefulIn = async (text: string) => (await imported({ 'web.yaml': text })).said.services.web.stateful

  it.each([
    ['a claim template', claimed('volumeMounts: [{ name: v, mountPath: /data }]')],
    ['a claim template whose mount is elsewhere', claimed('')],
    ['a claim', mounted(CLAIM)],
    ['a path of the host', mounted('hostPath: { path: /mnt/disk }')],
    ['a share', mounted('nfs: { server: files, path: /records }')],
  ])('makes it stateful: %s', async (_, text) => expect(await statefulIn(text)).toBe(true))

  it.each([
    ['a read-only mount', mounted(CLAIM, 'mountPath: /srv/records, readOnly: true')],
    ['a read-only template', claimed('volumeMounts: [{ name: v, mountPath: /data, readOnly: true }]')],
    ['a read-only claim', mounted('persistentVolumeClaim: { claimName: records, readOnly: true }')],
    [
      'a claim for readers',
      `${mounted(CLAIM)}---\nkind: PersistentVolumeClaim\nmetadata: { name: records }\nspec: { accessModes: [ReadOnlyMany] }`,
    ],
    ['an empty folder', mounted('emptyDir: {}')],
    ['a ConfigMap', mounted('configMap: { name: settings }')],
    ['a Secret', mounted('secret: { secretName: keys }')],
    ['a socket', mounted('hostPath: { path: /srv/agent, type: Socket }')],
    ['the logs of the host', mounted('hostPath: { path: /var/log }', 'mountPath: /host/logs-of-pods')],
    ['a file of settings', mounted('hostPath: { path: /srv/web.conf }')],
  ])('does not: %s', async (_, text) => expect(await statefulIn(text)).toBeUndefined())

  it('is named in the draft, with the way to say otherwise', async () => {
    const { comments } = await imported({ 'web.yaml': mounted(CLAIM) })
    expect(comments).toMatch(/it writes to a persistent volume; write `false` if .* \(web\.yaml:9\)/)
  })
})

describe('a volume of Compose', () => {
  async function statefulWith(volume: string) {
    const text = `services:\n  web:\n    build: ./web\n    volumes:\n      - ${volume}
volumes: { records: {}, scratch: { driver_opts: { type: tmpfs } } }`
    return (await imported({ 'compose.yaml': text })).said.services.web.stateful
  }

  it.each([
    'records:/srv/records',
    '/srv/records',
    './records:/srv/records:rw,z',
    './app.db:/srv/app.db',
    'C:\\records:/srv/records',
    `\${RECORDS:?missing}:/srv/records`,
    '{ type: volume, source: records, target: /data }',
    '{ type: bind, source: /mnt/disk, target: /data }',
  ])('makes it stateful: %s', async volume => expect(await statefulWith(volume)).toBe(true))

  it.each([
    'records:/srv/records:z,ro',
    '/srv/code/node_modules',
    'scratch:/srv/records',
    '/var/run/docker.sock:/var/run/docker.sock',
    './web.toml:/srv/settings',
    './sites:/etc/nginx/conf.d',
    './web:/srv/code',
    './logs:/srv/logs',
    '{ type: tmpfs, target: /data }',
    '{ type: bind, source: /mnt/disk, target: /data, read_only: true }',
  ])('does not: %s', async volume => expect(await statefulWith(volume)).toBeUndefined())
})
