/** Mechanisms that end a failure without a person, or call one sooner. Their times are modest guesses, which the advice prints. */
import { mean } from '../../base/distributions/index.js'
import { formatRounded, MINUTE, printDuration, SECOND } from '../../base/units/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import type { ClusterNode, Draft, FailureMode, Scenario } from '../../scenario/index.js'
import { type Failure, lengthOf, pluralsOf } from './failure-settings.js'
import { namesIn } from './instructions.js'
import type { Setting } from './settings.js'

/** A failure that lasts longer than this waits for a person, since a supervisor would have ended it. */
const ENDED_MANUALLY = 5 * MINUTE
/** Three failed checks, 20 seconds apart. */
const HEALTH_CHECK = MINUTE
/** Time for a supervisor to start a process again. */
const RESTART = 10 * SECOND
/** Time until an alert on a failure fires. Detection that takes twice as long is taken to have no alert. */
const ALERT = 5 * MINUTE

/** Docker's `healthcheck` only marks a container as unhealthy, and its restart policies act only when one exits. */
const NEEDS_WATCHDOG =
  'a restart after a failed health check needs a watchdog, because Docker alone restarts no unhealthy container'

/** @param node one of the nodes that have the failure; undefined for a fault of the file or a failure of domains */
export function mechanismsFor(scenario: Scenario, failure: Failure, node: ClusterNode | undefined): Setting[] {
  const mode = failure.written[0] as FailureMode
  const isEndedManually = node !== undefined && node.pod === undefined && lengthOf(mode) > ENDED_MANUALLY
  const restarts = isEndedManually
    ? [...healthCheck(failure, node, mode), ...restartPolicy(scenario, failure, node, mode)]
    : []
  return [...restarts, ...alert(failure)]
}

/** A `hang-process` has a watchdog among the keys of its supervisor. */
function healthCheck(failure: Failure, node: ClusterNode, mode: FailureMode): Setting[] {
  if (mode.effect !== 'pause') return []
  // The end of a pause has no boot, but a restart has.
  const restart = Math.max(RESTART, Math.round(mean(node.boot) / SECOND) * SECOND)
  const repair = `{ detect: ${printDuration(HEALTH_CHECK)}, repair: ${printDuration(restart)} }`
  const within = `within ${formatRounded(HEALTH_CHECK + restart)}`
  return [
    {
      kind: 'restart',
      what: `${failure.family}: a health check`,
      names: [node.group],
      assumes: NEEDS_WATCHDOG,
      instruction: `Let a health check restart ${node.group} ${within} of a hang`,
      together: {
        name: node.group,
        plurals: pluralsOf(failure),
        instruction: (parts, withFigures) =>
          `Let health checks restart ${parts} ${withFigures ? `${within} of a hang` : `after a hang of ${formatRounded(HEALTH_CHECK)}`}`,
      },
      edits: draft => repairedWithoutPeople(draft, failure, node, { repair }),
    },
  ]
}

/**
 * No key says that a node is a container. One that runs on a host may be one, so that piece states a condition. A restart
 * fails while its fault lasts, so the edit shortens the fault, and adds no `supervisor`.
 */
function restartPolicy({ domains }: Scenario, failure: Failure, node: ClusterNode, mode: FailureMode): Setting[] {
  const isExit = mode.effect === 'kill-process' && !node.process?.supervisor
  const isOnHost = mode.effect === 'crash' && domains[node.domain]?.kind === 'host'
  if (!isExit && (!isOnHost || mode.erases || mode.spares !== undefined)) return []
  const policy = `a restart policy that acts after ${formatRounded(RESTART)}`
  return [
    {
      kind: 'restart',
      what: `${failure.family}: a restart policy`,
      names: [node.group],
      instruction: `Give ${node.group} ${policy}${isExit ? '' : ', if it is a container'}`,
      together: {
        name: node.group,
        plurals: pluralsOf(failure),
        instruction: parts => `Give ${parts} ${policy}${isExit ? '' : ', if they are containers'}`,
      },
      edits: draft => repairedWithoutPeople(draft, failure, node, { mttr: `{ constant: ${printDuration(RESTART)} }` }),
    },
  ]
}

/** Null if the file gives an `availability`, from which a shorter repair would derive more failures. */
function repairedWithoutPeople(
  draft: Draft,
  { family, written }: Failure,
  node: ClusterNode,
  length: { readonly mttr: string } | { readonly repair: string },
): ScenarioEdit[] | null {
  const [path] = draft.pathsOf(family)
  if (path === undefined || draft.textAt([...path, 'mtbf']) === null) return null
  const [[key, value]] = Object.entries(length)
  const rival = [...path, key === 'mttr' ? 'repair' : 'mttr']
  const edits: ScenarioEdit[] = [
    ...(draft.textAt(rival) === null ? [] : [{ path: rival, value: null }]),
    { path: [...path, key], value },
  ]
  if (written[0].crew === undefined) return edits
  // The crew of a node is also that of its further failures, which still need it.
  const crew = path.length === 2 ? draft.textAt([...path, 'crew']) : null
  const kept = node.failures
    .map(({ name }) => [...path, 'failures', name])
    .filter(other => crew !== null && draft.textAt(other) !== null && draft.textAt([...other, 'crew']) === null)
  return [
    ...edits,
    ...kept.map(other => ({ path: [...other, 'crew'], value: crew })),
    { path: [...path, 'crew'], value: 'none' },
  ]
}

/** Whether no alert seems to watch a failure, because it goes unnoticed for long. */
export const lacksAlert = ({ repair, page }: Failure['written'][number]): boolean =>
  repair !== undefined && page === undefined && mean(repair.detect) > 2 * ALERT

function alert(failure: Failure): Setting[] {
  const { of, family, written } = failure
  if (of === 'domain' || !written.every(lacksAlert)) return []
  const [name, mode] = namesIn(failure)
  const within = `within ${formatRounded(ALERT)}`
  const before = formatRounded(mean(written[0].repair!.detect))
  const subject = of === 'fault' ? name : `failures of ${name}${mode === undefined ? '' : ` (${mode})`}`
  return [
    {
      kind: 'alert',
      what: `${family}: an alert`,
      names: namesIn(failure),
      instruction: `Alert on ${subject} ${within} instead of ${before}`,
      together: {
        name,
        plurals: pluralsOf(failure),
        instruction: parts => `Alert on ${of === 'fault' ? '' : 'failures of '}${parts} ${within}`,
      },
      edits: draft =>
        draft.pathsOf(family).map(path => ({ path: [...path, 'repair', 'detect'], value: printDuration(ALERT) })),
    },
  ]
}
