/** Parts and files of `--resume` keep trials of earlier versions. Those before 2.0 lack some rules that can fail a target. */
import { hasLinkFaults, routesByShard } from '../../../scenario/index.js'
import { type Gap, OF_FAILURES } from '../../../solve/model/index.js'
import type { StudyTrials } from '../run/study-trials.js'

export function gapsOfEarlierTrials({ plan: { scenario }, trials }: StudyTrials): Gap[] {
  const version = trials.find(({ simulatedBy = '' }) => /^[01]\./.test(simulatedBy))?.simulatedBy
  if (version === undefined) return []
  const { services, nodes, faults } = scenario
  const stalls =
    nodes.some(({ disk }) => disk.stallEvery !== null) || faults.some(({ effect }) => effect.kind === 'disk-stall')
  const gap = (service: number | null, lacking: string, families = OF_FAILURES): Gap => ({
    id: `${service} earlier trials`,
    service,
    families,
    why: `the trials of nines ${version} may lack ${lacking}`,
    remedy: 'run the file again without them',
  })
  return [
    ...(stalls || hasLinkFaults(scenario) ? [gap(null, 'what faults of links and disks do')] : []),
    ...services.flatMap((one, s) => (routesByShard(one) ? [gap(s, `the load of the shards of ${one.id}`)] : [])),
    ...services.flatMap(({ id, dependsOn }, s) =>
      dependsOn.some(({ ofCall }) => ofCall)
        ? [gap(s, `the outages of what ${id} calls`, ['uptime', 'outages', 'first-outage'])]
        : [],
    ),
  ]
}
