import type { RaftMessage } from './messages.js'

/** One short line for traces, such as `append t3 prev 7/2 +1 commit 7`. */
export function describe(message: RaftMessage): string {
  const { type, term, index, logTerm, commit, reject, rejectHint } = message
  switch (type) {
    case 'MsgApp': {
      const entries = message.entries.length > 0 ? ` +${message.entries.length}` : ''
      return `append t${term} prev ${index}/${logTerm}${entries} commit ${commit}`
    }
    case 'MsgAppResp':
      return reject
        ? `appended t${term} refused ${index} hint ${rejectHint}/${logTerm}`
        : `appended t${term} match ${index}`
    case 'MsgVote':
      return `request-vote t${term} last ${index}/${logTerm}${message.context === null ? '' : ' transfer'}`
    case 'MsgPreVote':
      return `request-pre-vote t${term} last ${index}/${logTerm}`
    case 'MsgVoteResp':
      return `vote t${term} ${reject ? 'refused' : 'granted'}`
    case 'MsgPreVoteResp':
      return `pre-vote t${term} ${reject ? 'refused' : 'granted'}`
    case 'MsgHeartbeat':
      return `heartbeat t${term} commit ${commit}`
    case 'MsgHeartbeatResp':
      return `heartbeat-heard t${term}`
    case 'MsgSnap':
      return `snapshot t${term} at ${message.snapshot?.index ?? 0}/${message.snapshot?.term ?? 0}`
    case 'MsgTimeoutNow':
      return `timeout-now t${term}`
    case 'MsgProp':
      return `propose +${message.entries.length}`
    case 'MsgPropResp':
      return reject ? 'propose refused' : `proposed t${term} at ${index}`
    case 'MsgReadIndex':
      return 'read-index'
    case 'MsgReadIndexResp':
      return reject ? 'read-index refused' : `read-index ${index}`
    case 'MsgTransferLeader':
      return `transfer-leader to ${index}`
  }
}

/** `entry 7 of term 2` */
const entryInWords = (index: number, term: number): string => `entry ${index} of term ${term}`

/** The same for the rows of a counterexample, such as `append in term 3: entry 8 after entry 7 of term 2, commit 7`. */
export function inWords(message: RaftMessage): string {
  const { type, term, index, logTerm, commit, reject, rejectHint, entries } = message
  const log = index === 0 ? 'its log is empty' : `its log ends with ${entryInWords(index, logTerm)}`
  switch (type) {
    case 'MsgApp': {
      const last = index + entries.length
      const sent =
        entries.length === 0 ? 'nothing' : entries.length === 1 ? `entry ${last}` : `entries ${index + 1} to ${last}`
      return `append in term ${term}: ${sent}${index === 0 ? '' : ` after ${entryInWords(index, logTerm)}`}, commit ${commit}`
    }
    case 'MsgAppResp':
      if (!reject) return `appended in term ${term}: up to entry ${index}`
      return `appended nothing in term ${term}: entry ${index} does not match, try after entry ${rejectHint}`
    case 'MsgVote':
      return `request-vote for term ${term}${message.context === null ? '' : ' in a transfer'}: ${log}`
    case 'MsgPreVote':
      return `request-pre-vote for term ${term}: ${log}`
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return `${type === 'MsgVoteResp' ? 'vote' : 'pre-vote'} ${reject ? 'refused' : 'granted'} for term ${term}`
    case 'MsgHeartbeat':
      return `heartbeat in term ${term}, commit ${commit}`
    case 'MsgHeartbeatResp':
      return `heartbeat-heard in term ${term}`
    case 'MsgSnap':
      return `snapshot in term ${term}: up to ${entryInWords(message.snapshot?.index ?? 0, message.snapshot?.term ?? 0)}`
    case 'MsgTimeoutNow':
      return `timeout-now in term ${term}`
    case 'MsgProp':
      return `propose ${entries.length === 1 ? 'an entry' : `${entries.length} entries`}`
    case 'MsgPropResp':
      return reject ? 'propose refused' : `proposed as ${entryInWords(index, term)}`
    default:
      return describe(message)
  }
}
