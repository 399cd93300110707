import { type Distribution, mean } from '../../../base/distributions/index.js'
import { formatRounded } from '../../../base/units/index.js'
import { hasPrimary, type Replication, type Service } from '../../../scenario/index.js'

/** The lines of a service's card that say how it copies its data. */
export function replicationDetailsOf(service: Service): (string | undefined)[] {
  const { replication, backup } = service
  const ofBackup = backup && `backup every ${formatRounded(backup.every)}, restored in ${lengthOf(backup.restore)}`
  if (replication === undefined) return [ofBackup]
  const { acks, copies, minAcks, fallBack, awaits, batches, hints } = replication
  const { lag } = batches ?? replication
  const first = awaits === 'first' ? 'the first ' : ''
  return [
    hasPrimary(service) ? undefined : 'no primary, last writer wins',
    acks === 1 ? 'asynchronous replication' : `writes wait for ${first}${acks} of ${copies}`,
    fallBack === undefined || minAcks === acks ? undefined : `falls back to ${minAcks} after ${lengthOf(fallBack)}`,
    batches && `writes leave every ${formatRounded(batches.every)}`,
    mean(lag) > 0 ? `lag of ${lengthOf(lag)}` : undefined,
    readsOf(replication),
    hints > 0 ? `hints for ${formatRounded(hints)}` : undefined,
    ofBackup,
  ]
}

function lengthOf(distribution: Distribution): string {
  if (mean(distribution) === Infinity) return 'a long time'
  return `${distribution.kind === 'constant' ? '' : 'about '}${formatRounded(mean(distribution))}`
}

function readsOf({ readFrom, copies }: Replication): string | undefined {
  if (readFrom === 'primary') return undefined
  return `reads from ${readFrom === 'replicas' ? 'a replica' : readFrom === 1 ? 'any member' : `${readFrom} of ${copies}`}`
}
