import { say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { formatRounded, printRatio } from '../../base/units/index.js'
import type { Root } from '../language/root.js'
import type { ServiceEntry } from '../language/services.js'
import type { Scenario, Service } from '../scenario.js'
import { arraysOf, canLoseData, mayEraseDataOf, placesErased, storedDataOf } from '../services/storage.js'
import { type Reading, report, reportWarning } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'

/** Beyond this share, a restore would try hundreds of copies. */
const MOST_FAILS = 0.99

/** `withLoads` adds the writes that the block does not state. */
export function backupFieldOf({ backup }: ServiceEntry['value'], reading: Reading): Pick<Service, 'backup'> {
  if (backup === null) return {}
  const { every, restore, fails, writes } = backup.value
  if (fails.value > MOST_FAILS) {
    report(reading, 'S107', fails.place, say`${'fails'} of a backup is at most ${printRatio(MOST_FAILS)}`, {
      help: [words('a backup that never works is no backup: remove the key `backup`')],
    })
  }
  const load = writes === null ? [] : [{ rate: writes.value, reads: 0 }]
  return { backup: { every, restore: restore.value, fails: fails.value, load } }
}

/** Reports backups and unreadable blocks that could change no figure, or that trials could not show. */
export function checkBackups(root: Root, scenario: Scenario, reading: Reading): void {
  const { services, nodes, horizon } = scenario
  for (const [s, service] of services.entries()) {
    const { namePlace, value } = root.services[s]
    const { id } = service
    const data = storedDataOf(service)
    if (data?.members.some(n => nodes[n].unreadable !== undefined) && arraysOf(data) === null) {
      report(
        reading,
        'S170',
        namePlace,
        say`${id} places its shards at random, and ${'unreadable'} is about whole disks`,
        {
          help: [words('write `placement: fixed` for arrays or mirror pairs, or remove `unreadable`')],
        },
      )
    }
    if (value.backup === null) continue
    const { restore } = value.backup.value
    if (!mayEraseDataOf(scenario, s)) {
      report(reading, 'S170', value.backup.place, say`nothing can erase ${id}, so its backup is never restored`, {
        help: [
          say`add a fault such as ${`dropped-table: { mtbf: 10y, for: 1m, erase: ${value.on?.[0]?.value ?? id} }`}`,
          ...(value.on === null ? [] : [say`or give a failure ${'effect: erase'}, because a crash keeps the disk`]),
        ],
      })
    } else if (!(mean(restore.value) < horizon)) {
      report(
        reading,
        'S170',
        restore.place,
        say`a restore of ${id} is longer than the horizon of ${formatRounded(horizon)}`,
        {
          help: [say`no trial would see its end: write a longer ${'horizon'}`],
        },
      )
    }
  }
  checkNoticed(root, scenario, reading)
  const holders = new Set(services.flatMap(({ storage }) => storage?.holders ?? []).map(n => nodes[n].group))
  for (const { name, value } of root.nodes) {
    if (value.unreadable !== null) warnOfRatePerBit(name, value.unreadable, reading)
    if (value.unreadable === null || holders.has(name)) continue
    const message = say`${'unreadable'} changes nothing, because no service rebuilds data from ${name}`
    const help = [
      words('it needs `effect: erase`, and a service with `backup`, `rebuild-from` or a target on its `durability`'),
    ]
    reportWarning(reading, 'S386', value.unreadable.place, message, help)
  }
}

/** `noticed` acts through the restore that its fault needs. */
function checkNoticed(root: Root, scenario: Scenario, reading: Reading): void {
  for (const [f, { id, noticed, effect }] of scenario.faults.entries()) {
    if (noticed === undefined) continue
    const nodes = 'nodes' in effect ? effect.nodes : []
    const isRestored = (service: Service, s: number): boolean =>
      service.backup !== undefined &&
      service.storage !== undefined &&
      canLoseData(storedDataOf(service)!, new Set(placesErased(scenario, s, effect, nodes)))
    if (scenario.services.some(isRestored)) continue
    report(reading, 'S172', root.faults[f].value.noticed!.place, say`no backup is restored after ${id}`, {
      help: [
        words(
          'replicas repeat a dropped table, so name all nodes of the service under `erase`, and give it a `backup`',
        ),
        say`for a failed disk that is found late, write ${'repair: { detect: … }'}`,
      ],
    })
  }
}

/** A disk of 10 GB with one error in 1e17 bits still has a chance of 8e-7. */
const LEAST_LIKELY = 1e-9

function warnOfRatePerBit(group: string, { value, place }: Located<number>, reading: Reading): void {
  if (value === 0 || value >= LEAST_LIKELY) return
  const perBit = `{ size: 16TB, per-bit: ${value} }`
  const message = say`${'unreadable'} is the chance for a whole disk, and this looks like a rate for each bit`
  const help = [say`write it as the data sheet does: ${`unreadable: ${perBit}`}`]
  const lines = [{ path: ['nodes', group, 'unreadable'], value: perBit }]
  reportWarning(reading, 'S386', place, message, help, { families: ['durability', 'lost-data'], lines })
}
