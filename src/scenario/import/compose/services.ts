import type { SourceText } from '../../../base/diagnostics/index.js'
import { placeholders } from '../../../base/diagnostics/index.js'
import { callsInCommand, callsInVariable, mentionsIn, unreadCalls } from '../addresses.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import { type FindFiles, type ImportedCall, type ImportedContainer, type System, vocabulary } from '../system.js'
import { count, joinedWords, oneOf, read, taken, takenIfSet, type WrittenSetting } from '../values.js'
import { at, itemsAt, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import { type ComposeProject, projectOf } from './project.js'
import { detectionOf, duration, recoveryOf } from './recovery.js'
import { isStack, placementOf, publishesPort, SWARM_MACHINES } from './swarm.js'
import { findDataVolume, findRemoteVolumes } from './volumes.js'

/** The harmless ones include limits, whose kills are exits of a container, and what acts only on a bad release. */
const known = vocabulary(
  'max_attempts window external_links pre_stop post_start volumes_from endpoint_mode net',
  `ports expose volumes labels logging log_* user working_dir secrets configs cap_* privileged tty stdin_open ulimits
  sysctls dns* extra_hosts security_opt tmpfs shm_size init platform pull_policy read_only devices develop stop_signal
  pid* ipc group_add runtime gpus domainname cpu* mem* oom_* x-* resources stop_grace_period start_interval
  rollback_config failure_action monitor max_failure_ratio`,
)

/** Adds a unit for each service that keeps running. */
export async function readCompose(system: System, sources: readonly SourceText[], find: FindFiles): Promise<void> {
  if (sources.length === 0) return
  const project = await projectOf(system, sources, find)
  const { services, profiles } = project
  const isSwarm = isStack(project)
  if (isSwarm)
    system.note(project.documents[0].place, 'Swarm moves the containers of a lost host; here they wait for its repair')
  const awaited = services.flatMap(one => itemsAt(one, 'depends_on'))
  const jobs = awaited.filter(one => textAt(one, 'condition') === 'service_completed_successfully').map(one => one.key)
  const isOff = (service: YamlField): boolean =>
    itemsAt(service, 'profiles').length > 0 &&
    !itemsAt(service, 'profiles').some(({ text }) => profiles.includes(text) || profiles.includes('*'))
  const running = services.filter(service => {
    const leave = (why: string): false => {
      system.note(service.place, `service \`${service.key}\` ${why}`)
      return false
    }
    if (jobs.includes(service.key) || textAt(service, 'deploy', 'mode').endsWith('-job')) return leave('runs once')
    if (isOff(service) && !services.every(isOff))
      return leave('runs only with a profile that `COMPOSE_PROFILES` in .env lacks')
    return replicasOf(service).value !== '0' || leave('has 0 replicas')
  })
  const absent = new Set(services.filter(one => !running.includes(one)).map(({ key }) => key.toLowerCase()))
  const links = services.flatMap(one => itemsAt(one, 'links')).map(({ text }) => text.split(':'))
  for (const service of running) {
    system.concerning([service], () => skipUnused(system, service, project))
    const { key: name, place } = service
    const replicas = replicasOf(service)
    const hosts = [
      ...[name, `tasks.${name}`, textAt(service, 'hostname'), textAt(service, 'container_name')],
      ...itemsAt(service, 'networks').flatMap(network => itemsAt(network, 'aliases').map(({ text }) => text)),
      ...itemsAt(service, 'networks').map(network => textAt(network, 'ipv4_address')),
      ...links.flatMap(([target, ...alias]) => (target === name ? alias : [])),
    ]
    const container = await containerOf(system, service, project, find)
    const calls = [...callsOf(service), ...container.files.flatMap(mentionsIn)]
    for (const { host, place, strength } of calls) {
      if (absent.has(host) && !jobs.includes(host) && strength !== 'mention')
        system.omit(place, `a service refers to \`${host}\`, which is left out`, [service.place])
    }
    system.units.push({
      section: 'nodes',
      name,
      namespace: '',
      place,
      replicas: Number(replicas.value),
      ...(isSwarm
        ? system.concerning([service], () => placementOf(system, service, Number(replicas.value)))
        : { machines: 1 }),
      isDaemon: textAt(service, 'deploy', 'mode') === 'global',
      isExposed: publishesPort(service),
      dataVolume: findDataVolume(service, project.documents)?.place,
      containers: [container],
      image: textAt(service, 'image') || textAt(service, 'build') || textAt(service, 'build', 'context'),
      hosts: hosts.map(host => host.toLowerCase()),
      calls: calls.filter(({ host }) => !absent.has(host)),
      settings: [...(replicas.place === undefined ? [] : [replicas]), ...recoveryOf(service, isSwarm)],
      update: updateOf(system, service, Number(replicas.value)),
    })
  }
}

const configFile = /^\.{1,2}\/[^:*]*\.(conf|cnf|cfg|ya?ml|json|hcl|properties|ini)(?=:|$)/

/** Mounted files are read if they are beside the project, and have the name of a configuration. */
async function containerOf(
  system: System,
  service: YamlField,
  { documents }: ComposeProject,
  find: FindFiles,
): Promise<ImportedContainer> {
  const configs = itemsAt(service, 'configs').flatMap(one =>
    documents.flatMap(document => at(document, 'configs', one.text || textAt(one, 'source')) ?? []),
  )
  const files: WrittenSetting[] = configs.flatMap(config => at(config, 'content') ?? [])
  for (const mount of [...itemsAt(service, 'volumes'), ...configs]) {
    const [path] = configFile.exec(mount.text || textAt(mount, 'source') || textAt(mount, 'file')) ?? []
    const found = path === undefined ? [] : await find(path, mount.place.source.file, true)
    if (path !== undefined && found.length === 0) {
      system.omit(mount.place, 'this mounted file was not found; it may name dependencies and settings', [
        service.place,
      ])
    }
    files.push(...found.map(source => ({ key: path!, text: source.text, place: { source, offset: 0 } })))
  }
  const { text: image, place } =
    at(service, 'image') ?? at(service, 'build', 'context') ?? at(service, 'build') ?? service
  const variables = itemsAt(service, 'environment').filter(({ kind }) => kind === 'text')
  return { name: service.key, image, place, command: joinedWords(commandOf(service)), variables, files }
}

const commandOf = (service: YamlField): YamlField[] => [
  ...itemsAt(service, 'entrypoint'),
  ...itemsAt(service, 'command'),
]

function replicasOf(service: YamlField): OutputEntry {
  const mode = at(service, 'deploy', 'mode')
  if (mode?.text === 'global') return guess('count', SWARM_MACHINES, 'one on each host', mode.place)
  return taken('count', at(service, 'deploy', 'replicas') ?? at(service, 'scale'), count, 1)
}

/** These drivers write to the host, so they need no server. */
const LOCAL_LOGS = /^(json-file|local|journald|none)$/

/** Below this, a limit on open files or on processes may be met before `concurrency` is. */
const USUAL_LIMIT = 1024

function findLowLimits(service: YamlField): YamlField[] {
  const ulimits = ['nofile', 'nproc'].map(key => at(service, 'ulimits', key, 'soft') ?? at(service, 'ulimits', key))
  return [...ulimits, at(service, 'pids_limit'), at(service, 'deploy', 'resources', 'limits', 'pids')].flatMap(limit =>
    Number(limit?.text) > 0 && Number(limit!.text) < USUAL_LIMIT ? [limit!] : [],
  )
}

function skipUnused(system: System, service: YamlField, { documents }: ComposeProject): void {
  const own = `image build command entrypoint environment hostname container_name networks network_mode links depends_on
    env_file extends profiles restart scale deploy healthcheck`
  skipOthers(system, service, own, known)
  skipOthers(system, at(service, 'deploy'), 'mode replicas restart_policy update_config placement', known)
  skipOthers(system, at(service, 'deploy', 'restart_policy'), 'condition delay', known)
  skipOthers(system, at(service, 'deploy', 'update_config'), 'parallelism delay order', known)
  skipOthers(system, at(service, 'healthcheck'), 'test interval timeout retries start_period disable', known)
  const restart = at(service, 'restart')
  if (restart?.text.startsWith('on-failure:')) system.omit(restart.place, 'the limit on restarts is not modelled')
  for (const { key, text, place } of service.inner)
    if (/^(pid|ipc)$/.test(key) && text.includes(':')) system.omit(place, `\`${key}\` ties it to another container`)
  const driver = at(service, 'logging', 'driver') ?? at(service, 'log_driver')
  if (
    driver !== undefined &&
    !LOCAL_LOGS.test(driver.text) &&
    textAt(service, 'logging', 'options', 'mode') !== 'non-blocking'
  )
    system.omit(driver.place, 'the container waits while its log server is down, which is not modelled')
  for (const { place } of findLowLimits(service)) system.omit(place, 'this limit on files or threads is not modelled')
  const signal = at(service, 'stop_signal')
  if (/^((SIG)?KILL|9)$/.test(signal?.text ?? '') && at(service, 'deploy', 'update_config') !== undefined)
    system.omit(signal!.place, 'an update kills the container with its open requests, but here they end first')
  for (const { place } of findRemoteVolumes(service, documents))
    system.omit(place, 'this volume needs a server or a driver that is not modelled')
}

function callsOf(service: YamlField): ImportedCall[] {
  const declared = (name: string, field: YamlField): ImportedCall => ({
    host: name.toLowerCase(),
    place: field.place,
    declared: field.key === 'network_mode' ? 'needed' : textAt(field, 'required') === 'false' ? 'optional' : 'ordered',
  })
  const network = at(service, 'network_mode')
  return [
    ...itemsAt(service, 'depends_on').map(one => declared(one.key, one)),
    ...itemsAt(service, 'links').map(one => declared(one.text.split(':')[0], one)),
    ...(network !== undefined && /^(service|container):/.test(network.text)
      ? [declared(network.text.split(':')[1], network)]
      : []),
    ...itemsAt(service, 'environment').flatMap(one =>
      one.kind === 'null' ? unreadCalls(one, 'a variable of the shell') : callsInVariable(one),
    ),
    ...callsInCommand(commandOf(service)),
  ]
}

function updateOf(system: System, service: YamlField, replicas: number): OutputEntry[] | undefined {
  const config = at(service, 'deploy', 'update_config')
  if (config === undefined) return undefined
  if (read(at(config, 'order'), oneOf('stop-first', 'start-first'), '') === 'start-first') {
    // Without a check, Swarm stops the old container as soon as the new one has started, before it serves.
    const concerns = detectionOf(at(service, 'healthcheck')) === null ? [service.place] : []
    system.omit(config.place, 'an update with `order: start-first` is assumed to cause no downtime', concerns)
    return undefined
  }
  const atOnce = taken('at-once', at(config, 'parallelism'), count, 1)
  const isAll = atOnce.value === '0' || Number(atOnce.value) > replicas
  return [
    isAll ? entry('at-once', replicas, atOnce.place, 'all') : atOnce,
    ...takenIfSet('pause', at(config, 'delay'), duration, 0),
    guess('down', placeholders['PART-down'].value, 'from the stop until it serves'),
  ]
}
