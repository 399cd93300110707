import { escapeControls, makeSource, type Problem, type SourceText, words } from '../../base/diagnostics/index.js'
import type { OutageRecord } from '../../results/index.js'
import { loadScenario } from '../index.js'
import { readCompose } from './compose/services.js'
import type { OutputEntry } from './entry.js'
import { readHaproxy } from './haproxy/backends.js'
import { readKubernetes } from './kubernetes/workloads.js'
import { readNginx } from './nginx/upstreams.js'
import { Rejection, unsupported } from './place.js'
import { recognise } from './recognise.js'
import { type FindFiles, System } from './system.js'
import { Workloads } from './traces/manifests.js'
import { leftOutText } from './traces/omissions.js'
import type { TraceReader } from './traces/reader.js'
import { tracedSystemOf } from './traces/system.js'
import {
  draftIncidents,
  type IncidentDraft,
  LONE_SERVICE,
  scenarioOfRecord,
  withIncidentKeys,
} from './writing/incidents.js'
import { type JoinedSystem, join } from './writing/join.js'
import { findMissingCalls } from './writing/missing-calls.js'
import { namesOf } from './writing/named-values.js'
import { gapsOf } from './writing/not-modelled.js'
import { type Printed, print } from './writing/print.js'
import { withoutCalls } from './writing/requests.js'
import { scenarioOf, withoutSampling } from './writing/scenario.js'
import { entriesOf } from './writing/targets.js'
import { type TracedDraft, tracedDraftOf } from './writing/traced.js'

export interface Imported extends Printed {
  readonly services: readonly string[]
  /** How many of the values to fill in are dependencies. */
  readonly guessedDependencies: number
  /** Null without traces. */
  readonly traced: TracesUsed | null
  /** Null without a record of outages. */
  readonly incidents: IncidentDraft | null
}

export interface TracesUsed extends Pick<TracedDraft, 'dependencies' | 'decided' | 'omissions' | 'usedSpans'> {
  readonly spans: number
  readonly routes: readonly string[]
  readonly questions: number
}

/** Most real downtime has such causes, and no configuration shows them. */
export const WITHOUT_INCIDENTS =
  'This draft has no bad releases, overload or mistakes of people, which cause most real outages. To add them, import your list of incidents too: --import incidents.csv'

/** A valid scenario from at least one file, or the first problem of the files. Lines must end with LF. */
export async function importFiles(
  configurations: readonly SourceText[],
  find: FindFiles,
  traces: TraceReader,
  record: OutageRecord | null = null,
): Promise<Imported | Problem> {
  try {
    const place = { source: makeSource(record?.file ?? '', ''), offset: 0 }
    const isAlone = configurations.length + traces.sources.length === 0
    const sources = [...configurations, ...traces.sources, ...(record === null ? [] : [place.source])]
    const system = configurations.length === 0 ? new System() : await systemOf(configurations, find)
    const joined = join(system, traces.sources.length > 0)
    const draft = traces.sources.length === 0 ? null : draftOfTraces(traces, joined, system)
    const struck = draft?.entry ?? entriesOf(joined.services).at(0)?.name ?? LONE_SERVICE
    const incidents = record && draftIncidents(record, place, struck, isAlone)
    const entries =
      isAlone && record && incidents
        ? scenarioOfRecord(record, incidents)
        : scenarioOf(joined, system, draft, incidents?.faults ?? [])
    const remarks = incidents === null ? [WITHOUT_INCIDENTS] : incidents.remarks
    const whole = incidents ? withIncidentKeys(entries, struck, incidents) : entries
    const ofCalls =
      draft?.gaps.map(gap => ({ ...gap, place: { source: traces.sources[0], offset: 0 } })) ??
      findMissingCalls(joined.services)
    const lacking = { gaps: [...gapsOf(system.omissions, joined), ...ofCalls], ignored: system.ignored }
    const printOf = (all: readonly OutputEntry[], further: readonly string[] = []): Printed =>
      print(all, lacking, sources, draft, [...remarks, ...further])
    const printed = firstValid(sources[0], [
      () => printOf(whole),
      () => printOf(withoutSampling(whole)),
      () => printOf(withoutCalls(whole), [WITHOUT_CALLS]),
    ])
    const { services } = joined
    const guessed = services.flatMap(({ dependencies }) => [...dependencies.values()]).filter(one => one.guessed)
    const nameOf = namesOf(guessed)
    return {
      ...printed,
      services: [
        ...services.map(({ name, product }) => (product === undefined ? name : `${name} (${product.note})`)),
        ...(draft?.services.map(({ key }) => key) ?? []),
      ],
      guessedDependencies: new Set(guessed.map(one => nameOf(one) ?? one)).size,
      traced: draft && {
        spans: traces.store.count,
        routes: draft.routes.map(({ key }) => key),
        dependencies: draft.dependencies,
        decided: draft.decided,
        questions: draft.questions.length,
        usedSpans: draft.usedSpans,
        omissions: draft.omissions.map(text => escapeControls(text)),
      },
      incidents,
    }
  } catch (error) {
    if (error instanceof Rejection) return error.problem
    throw error
  }
}

function draftOfTraces(traces: TraceReader, joined: JoinedSystem, system: System): TracedDraft {
  const workloads = new Workloads(joined)
  const traced = tracedSystemOf(traces, workloads)
  if (traced.routes.length === 0) {
    throw new Rejection(
      'S279',
      { source: traces.sources[0], offset: 0 },
      words('no trace has a request that a service has served'),
      'export whole traces, with the spans of servers; probes and metrics do not count',
      ...traced.leftOut.map(one => `the files have ${leftOutText(one)}`),
    )
  }
  const withoutSuccess = traced.routes.filter(({ hasSuccess }) => !hasSuccess)
  const inherited = new Map(withoutSuccess.map(route => [route, workloads.neededBy(route)]))
  workloads.replaceDependencies(system, traced.routes)
  return tracedDraftOf(traced, joined, workloads.ofPart, inherited)
}

async function systemOf(sources: readonly SourceText[], find: FindFiles): Promise<System> {
  const files = sources.map(recognise)
  const of = (kind: string): SourceText[] => files.filter(file => file.kind === kind).map(({ source }) => source)
  const system = new System()
  readKubernetes(
    system,
    files.flatMap(file => (file.kind === 'kubernetes' ? file.documents : [])),
  )
  await readCompose(system, of('compose'), find)
  readHaproxy(system, of('haproxy'))
  await readNginx(system, of('nginx'), find)
  if (system.units.length + system.pools.length > 0) return system
  throw new Rejection(
    'S274',
    { source: sources[0], offset: 0 },
    words('no workload, container or backend server was found'),
    'add the file that has them with another --import',
    ...[...new Set(system.omissions.map(({ text }) => text))].slice(0, 5),
  )
}

const WITHOUT_CALLS =
  'This draft has no `calls`, because a scenario cannot have those of these services. Requests then load only the service that they are sent to.'

/**
 * The scenario language knows the ranges of values, and its errors are reported at the imported setting. Sticky users can
 * keep requests from being sampled, and a graph can be too large for `calls`, so there are drafts without either.
 */
function firstValid(source: SourceText, [whole, unsampled, uncalled]: readonly (() => Printed)[]): Printed {
  const tried = (printed: Printed): { readonly printed: Printed; readonly error: Problem | undefined } => ({
    printed,
    error: loadScenario(printed.text, 'imported.yaml').problems.find(({ severity }) => severity === 'error'),
  })
  const first = tried(whole())
  const { printed, error } =
    first.error === undefined ? first : tried(first.error.code === 'S230' ? unsampled() : uncalled())
  if (error === undefined) return printed
  throw unsupported(printed.origins[(error.span?.line ?? 0) - 1] ?? { source, offset: 0 }, error.message)
}
