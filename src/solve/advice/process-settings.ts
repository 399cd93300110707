/** Keys that bring back a dead or hung process sooner, and that replace a lost member of a quorum. */
import { mean } from '../../base/distributions/index.js'
import { formatRounded, MINUTE, printDuration, SECOND } from '../../base/units/index.js'
import type { CausingFault } from '../../results/index.js'
import type { ClusterNode, Scenario, Service } from '../../scenario/index.js'
import { halved } from './instructions.js'
import type { Setting } from './settings.js'

/** For the groups of nodes whose processes a cause kills or hangs. Pods have settings of their own. */
export function processSettings({ nodes }: Scenario, { effect, parts }: CausingFault): Setting[] {
  if (!['kill-process', 'hang-process', 'crash-loop'].includes(effect)) return []
  const struck = nodes.filter(({ id, pod }) => pod === undefined && parts.includes(id))
  const byGroup = new Map(struck.map(node => [node.group, node]))
  return [...byGroup.values()].flatMap(node => ofGroup(node, effect === 'hang-process'))
}

type Instruction = (parts: string, withFigures: boolean) => string

/** @param text has `%` for the parts */
const inHalf =
  (text: string, length: number): Instruction =>
  (parts, withFigures) =>
    `${text.replace('%', () => parts)} ${withFigures ? halved(length) : 'in half the time'}`

function ofGroup({ group, process }: ClusterNode, hangs: boolean): Setting[] {
  const path = ['nodes', group, 'process']
  const supervisor = process?.supervisor ?? null
  const settings: Setting[] = []
  const add = (kind: Setting['kind'], what: string, instruction: Instruction, edits: Setting['edits']): unknown =>
    settings.push({
      kind,
      what: `${group}: ${what}`,
      names: [group],
      instruction: instruction(group, true),
      edits,
      together: { name: group, plurals: ['groups of nodes'], instruction },
    })
  if (hangs) {
    const before = supervisor?.watchdog ?? null
    const after = before === null ? MINUTE : Math.round(before / 2)
    const times = `${formatRounded(after)}${before === null ? '' : ` instead of ${formatRounded(before)}`}`
    const watchdog = printDuration(after)
    const killing = (parts: string, withFigures = true): string =>
      `Kill a hung process of ${parts} ${withFigures ? `after ${times}` : 'sooner'} (watchdog)`
    add('restart', 'a shorter watchdog', killing, draft => {
      const written = draft.textAt([...path, 'supervisor'])
      // A word stands for several keys, which a further key would replace. The kubelet has probes in place of a watchdog.
      if (written === 'kubelet') return null
      return written === 'systemd'
        ? [{ path: [...path, 'supervisor'], value: `{ start-limit: {}, watchdog: ${watchdog} }` }]
        : [{ path: [...path, 'supervisor', 'watchdog'], value: watchdog }]
    })
  }
  if (supervisor !== null && supervisor.delay >= SECOND) {
    add('restart', 'restarted sooner', inHalf('Restart the process of %', supervisor.delay), draft =>
      draft.scaling([[...path, 'supervisor', 'delay']], 0.5),
    )
  }
  if (process !== undefined && mean(process.start) > 0) {
    add('delay', 'starts in half the time', inHalf('Let the process of % start', mean(process.start)), draft =>
      draft.scaling([[...path, 'start']], 0.5),
    )
  }
  return settings
}

export function replacementSettings({ id, replacement }: Service): Setting[] {
  if (replacement === undefined) return []
  const set = (key: string, value: string, instruction: string): Setting => ({
    kind: 'restart',
    what: `${id}: replacement.${key} ${value}`,
    names: [id],
    instruction,
    edits: () => [{ path: ['services', id, 'replacement', key], value }],
  })
  const { after, remove } = replacement
  return [
    ...(remove ? [] : [set('remove', 'true', `Remove a replaced member from ${id}`)]),
    set('after', printDuration(Math.round(after / 2)), `Replace a lost member of ${id} ${halved(after)}`),
  ]
}
