import { endOf } from './log.js'
import type { Epoch, LogPart, VsrMessage } from './messages.js'

/** One short line for traces, such as `PREPARE v3 after 7 +1 commit 7`. */
export function describe(message: VsrMessage): string {
  switch (message.type) {
    case 'PREPARE':
      return `PREPARE ${at(message)} after ${message.previous} +${message.entries.length} commit ${message.commit}`
    case 'PREPAREOK':
      return `PREPAREOK ${at(message)} op ${message.op}`
    case 'COMMIT':
      return `COMMIT ${at(message)} ${message.commit}`
    case 'STARTVIEWCHANGE':
      return `STARTVIEWCHANGE ${at(message)}${vectorText(message.vector)}`
    case 'DOVIEWCHANGE': {
      const { lastNormal, log, commit, vector } = message
      return `DOVIEWCHANGE ${at(message)} normal v${lastNormal} log ${part(log)} commit ${commit}${vectorText(vector)}`
    }
    case 'STARTVIEW':
      return `STARTVIEW ${at(message)} log ${part(message.log)} commit ${message.commit}`
    case 'GETSTATE':
      return `GETSTATE ${at(message)} after ${message.op}`
    case 'NEWSTATE':
      return `NEWSTATE ${at(message)} log ${part(message.log)} commit ${message.commit}`
    case 'GETVECTOR':
      return 'GETVECTOR'
    case 'VECTOR':
      return `VECTOR${vectorText(message.vector)}`
    case 'RECOVERY':
      return `RECOVERY${vectorText(message.vector)}`
    case 'RECOVERYRESPONSE': {
      const { epoch, view, log, commit, vector } = message
      const state = log === null ? '' : ` log ${part(log)} commit ${commit}`
      return `RECOVERYRESPONSE ${at({ epoch: epoch.epoch, view })}${state}${vectorText(vector)}`
    }
    case 'STARTEPOCH':
      return `STARTEPOCH ${epochText(message.epoch)}`
    case 'EPOCHSTARTED':
      return `EPOCHSTARTED e${message.epoch}`
  }
}

function at({ epoch, view }: { readonly epoch: number; readonly view: number }): string {
  return epoch === 0 ? `v${view}` : `e${epoch} v${view}`
}

function part(log: LogPart): string {
  const checkpoint = log.checkpoint === null ? '' : ` on ${log.checkpoint.op}`
  return `${log.base}..${endOf(log)}${checkpoint}`
}

/** Only where someone has come back. */
function vectorText(vector: readonly number[]): string {
  return vector.every(life => life === 0) ? '' : ` lives ${vector.join(' ')}`
}

function epochText({ epoch, start, members }: Epoch): string {
  return `e${epoch} after ${start} of ${members.join(' ')}`
}

/** The same for the rows of a counterexample. Messages keep the names that the paper gives them. */
export function inWords(message: VsrMessage): string {
  const view = (epoch: number, number: number): string => `view ${number}${epoch === 0 ? '' : ` of epoch ${epoch}`}`
  const log = (sent: LogPart, commit: number): string => `log up to op ${endOf(sent)}, commit ${commit}`
  const { type } = message
  switch (type) {
    case 'PREPARE': {
      const { previous, entries, commit } = message
      const ops = entries.length === 1 ? `op ${previous + 1}` : `${entries.length} ops after op ${previous}`
      return `${type} in ${view(message.epoch, message.view)}: ${ops}, commit ${commit}`
    }
    case 'PREPAREOK':
      return `${type} in ${view(message.epoch, message.view)}: up to op ${message.op}`
    case 'COMMIT':
      return `${type} in ${view(message.epoch, message.view)}: up to op ${message.commit}`
    case 'STARTVIEWCHANGE':
      return `${type} to ${view(message.epoch, message.view)}`
    case 'DOVIEWCHANGE':
      return `${type} to ${view(message.epoch, message.view)}: last normal in view ${message.lastNormal}, ${log(message.log, message.commit)}`
    case 'STARTVIEW':
    case 'NEWSTATE':
      return `${type} in ${view(message.epoch, message.view)}: ${log(message.log, message.commit)}`
    case 'GETSTATE':
      return `${type} in ${view(message.epoch, message.view)}: after op ${message.op}`
    case 'RECOVERYRESPONSE':
      return `${type} in ${view(message.epoch.epoch, message.view)}${message.log === null ? '' : `: ${log(message.log, message.commit)}`}`
    case 'STARTEPOCH':
      return `${type} ${message.epoch.epoch} after op ${message.epoch.start}, with the members ${message.epoch.members.join(', ')}`
    case 'EPOCHSTARTED':
      return `${type} ${message.epoch}`
    default:
      return describe(message)
  }
}
