/** The steps of counterexamples. Saved schedules find their messages by these texts too. */

const EFFECTS = {
  sync: /^syncs /,
  call: /^(completes|goes on with) /,
  answer: /^(acknowledges|answers) /,
  condition: / stops holding$/,
  messages: / (lost|on the way|delayed)$/,
  // Such as `log 7` and `log[3].term=2`.
  log: /^\w*(log|entries)(\[|=| \d| cut)/i,
}

export const isEffect = (kind: keyof typeof EFFECTS, effect = ''): boolean => EFFECTS[kind].test(effect)

export const completesCall = (event: string): boolean => event.startsWith('completes')
export const isAnswer = (event: string): boolean => event.startsWith('answers')
export const withoutTimeOfSending = (event: string): string => event.replace(/, sent [^`]*$/, '')

/** A Node program without a function `status` has only these roles. */
export const isDefaultRole = (role: string): boolean => role === 'peer' || role === 'starting'

/** The message or timer that an event quotes, without the header of a packet. */
export const quotedIn = (event: string): string =>
  /`(.*)`/.exec(event)?.[1].replace(/^TCP \d+ (?:"(.*)"$)?/, '$1') ?? event

/** The first line of an HTTP request or response with its body, from the event of its arrival. */
export const httpTextIn = (event: string): string => /`TCP \S+ "?(.*?)"?(?:, end)?`/.exec(event)![1]

/** What a segment of TCP carries, such as `ack` or `"GET /"`; null for another message. */
export const segmentIn = (message: string): string | null => /^TCP \S+ (.*)/.exec(message)?.[1] ?? null

export const isHttpRequest = (message: string): boolean => /^TCP \S+ "?[A-Z]+ [/*]/.test(message)
export const isHttpResponse = (message: string): boolean => /^TCP \S+ "?\d{3} [A-Za-z]/.test(message)

/** A segment without the mark that it closes its connection. */
export const withoutEnd = (message: string): string => message.replace(/, end$/, '')

/** The effects of a save: a new file is written, synced and renamed, and then its folder may be synced. */
const SAVE =
  /^(?:creates|empties) (`[^`]*`)\n((?:writes .* to \1(?: at \d+)?\n)+)syncs \1\nrenames \1 to (`[^`]*`)(\nsyncs `[^`]*`)?(?:\ncompletes .*)?$/gm

/** The effects of a row, with each whole save as one. `say` gets the file, its contents if they are one write, and whether its folder is synced. */
export const withSavesJoined = (
  effects: readonly string[],
  say: (file: string, contents: string | null, isDurable: boolean) => string,
): string[] =>
  effects.length === 0
    ? []
    : effects
        .join('\n')
        .replace(SAVE, (_, temporary: string, writes: string, file: string, folder?: string) => {
          const [only, second] = writes.trimEnd().split('\n')
          const contents =
            second === undefined ? only.slice('writes '.length, only.lastIndexOf(` to ${temporary}`)) : null
          return say(file, contents, folder !== undefined)
        })
        .split('\n')
