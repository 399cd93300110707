// Generates small projects of Compose whose replicas and restart policies depend on which files and variables apply.
import seedrandom from 'seedrandom'

export const SEEDS = Array.from({ length: 150 }, (_, i) => `${i + 1}`)

/** The files of a project by their paths. `main` is the one that `docker compose` finds by itself. */
export function projectOf(seed) {
  const random = seedrandom(seed)
  const pick = (...all) => all[Math.floor(random() * all.length)]
  const count = () => pick(1, 2, 3, 4, 5)
  const name = () => pick('A', 'B', 'C')
  const use = (depth = 0) => {
    const other = () => (depth < 3 && random() < 0.6 ? use(depth + 1) : count())
    return pick(
      `\${${name()}:-${other()}}`,
      `\${${name()}:-${other()}}`,
      `\${UNSET-${other()}}`,
      `\${UNSET:+9}${count()}`,
    )
  }
  const line = key =>
    pick(
      `${key}=${count()}`,
      `${key}: ${count()}`,
      `export ${key}="${count()}" # a remark`,
      `${key} = '${count()}'`,
      `${key}=${use(2)}`,
      `${key}=`,
      `# ${key}=9`,
    )
  const env = () => `${[name(), name()].map(line).join('\n')}\n`
  const service = () => ({ image: 'example/app', scale: use(), ...pick({}, { restart: pick('always', 'no') }) })
  const change = () => ({ services: { web: pick({ scale: use() }, { restart: pick('always', 'no') }) } })
  const main = pick('compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml')
  const include = pick(
    'api/compose.yaml',
    { path: 'api/compose.yaml' },
    { path: 'api/compose.yaml', env_file: 'api.env' },
    { path: 'api/compose.yaml', env_file: ['api.env', 'other/.env'] },
    { path: 'api/compose.yaml', project_directory: 'other' },
    { path: ['api/compose.yaml', 'api/more.yaml'] },
  )
  const extended = { extends: { file: 'other/base.yaml', service: 'base' } }
  const documents = {
    [main]: { include: [include], services: { web: service(), copy: extended } },
    'api/compose.yaml': {
      ...(!include.project_directory && pick({}, { include: ['inner/compose.yaml'] })),
      services: { api: service() },
    },
    'api/inner/compose.yaml': { services: { inner: service() } },
    'api/more.yaml': { services: { api: { scale: use() } } },
    'other/base.yaml': { services: { base: service() } },
    'production.yaml': change(),
  }
  for (let i = pick(0, 0, 1, 2); i > 0; i--)
    documents[`${pick('', 'docker-')}compose.override.${pick('yml', 'yaml')}`] = change()
  const files = Object.fromEntries(Object.entries(documents).map(([path, one]) => [path, JSON.stringify(one, null, 1)]))
  for (const path of ['api.env', 'other/.env']) files[path] = env()
  for (const path of ['.env', 'api/.env', 'api/inner/.env']) if (random() < 0.7) files[path] = env()
  if (random() < 0.25) files['.env'] = `${files['.env'] ?? ''}COMPOSE_FILE=${main}${pick('', ':production.yaml')}\n`
  return { main, files }
}
