import { unitLength } from '../units/index.js'

/** A name as words in lower case without accents: `CreatedAt` and `created_at` are `created at`. */
export function wordsOf(name: string): string {
  return name
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim()
}

const any = (alternatives: string): RegExp => new RegExp(`(?:^| )(?:${alternatives})(?: |$)`)
const just = (alternatives: string): RegExp =>
  new RegExp(`^(?:fields )?(?:${alternatives})(?: name| summary| display value)?$`)

const BEGINS = 'start\\w*|begin\\w*|\\w+beginn|began|anfang|debut|inicio|inizio|开始(?:时间|日期)?'
const ENDS =
  'end|ends|ended|ending|end(?:time|date|zeit|datum)|(?:ausfall|storungs)?ende|fin|fim|fine|结束(?:时间|日期)?'
const OUTAGE = '(?:impact|outage|downtime|incident|actual)'

/** For each role the patterns of its names, the best first. */
const NAMES = {
  start: [
    any(`${OUTAGE} (?:${BEGINS})`),
    any(`${BEGINS}|from|timefrom|von|down|outage time|offline|off|ausfall`),
    any('detected|occurred|occurrence|triggered|fired|failed|failure|first seen'),
    // ServiceNow has both. A ticket that is written or imported later is created after it was opened.
    any('open|opened'),
    any('created|creation|createdat|reported|declared|raised|submitted|erstellt'),
  ],
  end: [
    any(`${OUTAGE} (?:${ENDS})`),
    any(`${ENDS}|until|timeto|bis|stop|stopped|finish\\w*|restor\\w+|recover\\w*|repaired|up|online|back|r clock`),
    /^(?:date |time )?(?:to|on)$/,
    any('resolved|resolve|resolution|resolutiondate|cleared|behoben|gelost'),
    any('fixed|mitigated'),
    any('closed|close|closetime|completed|geschlossen'),
    any('last status change'),
  ],
  time: [
    any('date|time|datetime|timestamp|ts|when|clock|day|datum|zeit|uhrzeit|zeitpunkt|fecha|hora|heure|data|checked'),
    /^(?:t|at)$/,
  ],
  duration: [
    any('downtime|down|outage|ausfallzeit|ausfalldauer'),
    any('duration|dauer|duree|duracion|duracao|durata|length|lasted'),
    any(
      'ttr|mttr|repair|(?:to|until)(?: \\w+)* (?:resol|restor|recover|clos|fix)\\w*|(?:resolution|resolve|recovery) time|elapsed',
    ),
    any('seconds|secs|minutes|mins|min|minuten|hours|hrs|stunden|days'),
  ],
  state: [any('state|status|zustand'), any('event|up|down|result|success|available|online|health|value|type|code')],
  status: [just('(?:incident |current )?(?:status|state)'), any('status|state')],
  series: [
    just(
      'monitor|check|host|hostname|instance|target|service|component|site|device|server|node|system|url|friendly|name',
    ),
    any('monitor|check id|host'),
  ],
  part: [
    just('host|hostname|node|server|instance|device|monitor|check|site|system|service|cmdb ci|configuration item'),
  ],
  group: [
    any('root cause|cause|ursache|causa'),
    just(
      '(?:affected |impacted |business )?(?:services?|components?|component s|systems?|applications?|products?)|cmdb ci|configuration item|monitor|check|host|hostname|node|site|device',
    ),
    any('reason|category|symptom|grund'),
  ],
  title: [
    just('title|summary|short description|message|subject|problem|name|incident name|external desc'),
    any('description|msg|reason|beschreibung|notes?|comments?'),
  ],
  severity: [just('impact|severity|sev'), just('priority|urgency'), any('severity|priority'), just('(?:outage )?type')],
  type: [just('issue ?type|(?:ticket|record|work|task|request) type|type')],
  id: [just('(?:incident|issue|ticket|tiny|event) ?(?:id|key|number)|id|key|number|reference')],
} as const

export type ColumnRole = keyof typeof NAMES

/** The words of a name for the part that fails. */
export const ONE_PART =
  /^(?:host|hostname|node|server|machine|instance|serial|device|disk|drive|unit|asset)(?: (?:id|name|number|no))?$/

/** The words of a name for a column that numbers rows or parts. */
export const NUMBERING = /(?:^| )(?:id|no|nr|number|serial|index|unit|item|row|unnamed \d+)$|^$/

/** Times of other things than the outage. */
const ASIDE = any(
  'ack\\w*|updated?|modified|due|planned|scheduled|expected|estimated|target|sla|respon\\w+|viewed|engage\\w*|escalat\\w+|sprint|by|zone|timezone|postmortem|tta|mtta',
)

/** Durations that are not those of an outage. */
const NO_OUTAGE = any(
  'since|between|uptime|up|mtbf|ttf|tbf|first|detect\\w*|business|interval|latency|spent|estimate|start\\w*|end|utc|percent|count',
)

/** How well a name fits a role: 0 is best, Infinity not at all. A field of a nested object of JSON comes after others. */
export function rankOf(role: ColumnRole, name: string): number {
  const text = wordsOf(name)
  const isTimed = ['start', 'end', 'time', 'duration'].includes(role)
  if ((isTimed && ASIDE.test(text)) || (role === 'duration' && NO_OUTAGE.test(text))) return Infinity
  if (isTimed && role !== 'duration' && /\b(?:total|duration)\b/.test(text)) return Infinity
  const rank = NAMES[role].findIndex(pattern => pattern.test(text))
  if (rank < 0) return Infinity
  // `Outage end` and `Down until` are not starts.
  if (role === 'start' && !any(BEGINS).test(text) && rankOf('end', name) < Infinity) return Infinity
  if (role === 'end' && any(BEGINS).test(text)) return Infinity
  return rank + (isTimed && /^(?!fields\.)\w+\.\w/.test(name) ? 10 : 0)
}

/** `downtime` and `time to repair` do, and `duration` does not. */
export const namesOnlyRepairs = (name: string): boolean => [0, 2].includes(rankOf('duration', name))

/** Words that may stand beside that of a role without making the name one for something else. */
const NEUTRAL = new RegExp(
  `^(?:${[
    'incidents?|outages?|impact(?:ed)?|downtime|down|actual|event|alert|alarm|problem|issue|ticket|fault|service',
    'failure|disruption|interruption|unavailab\\w+|offline|lost|affected|ausfall|storung',
    'the|of|in|at|on|to|was|went|came|is|en|de|du|am|um',
    'total|approx|current|sys|fields?|custom|attributes|display|value',
    'local|unix|epoch|iso|[ecmp][sd]?t|ces?t|bst|ist|jst|hh|mm|ss',
  ].join('|')})$`,
)

const ZONE = /(?<![a-z])(?:utc|gmt)(?: ?[+-][\d:]+)?(?![a-z])|[a-z]+\/[a-z][\w/]+/gi

/**
 * The words of a name that belong neither to a role nor to times, such as `cert` in `cert_end` and `had` in
 * `had_downtime`. They may give the column another meaning.
 */
export function otherWordsIn(name: string, role: 'start' | 'end' | 'duration' | 'state'): string[] {
  const patterns: readonly RegExp[] = [...NAMES[role], ...NAMES.time]
  const rest = patterns.reduce((text, pattern) => text.replace(pattern, ' '), wordsOf(name.replace(ZONE, ' ')))
  const isKnown = (word: string): boolean =>
    NEUTRAL.test(word) || unitInName(word) !== null || patterns.some(pattern => pattern.test(word))
  return rest.split(' ').filter(word => word !== '' && !isKnown(word))
}

const OTHER_UNITS = new Map([
  ['sekunden', 's'],
  ['minuten', 'm'],
  ['minutos', 'm'],
  ['stunden', 'h'],
  ['std', 'h'],
  ['heures', 'h'],
  ['horas', 'h'],
  ['tage', 'd'],
])

/** Microseconds in the unit that a name states, as `down_min` and `Duration (h)` do; null if it states none or several. */
export function unitInName(name: string): number | null {
  const parts = wordsOf(name)
    .split(' ')
    .filter(word => !['a', 'y', 'us'].includes(word))
  const units = new Set(parts.flatMap(word => unitLength(OTHER_UNITS.get(word) ?? word) ?? []))
  return units.size === 1 ? [...units][0] : null
}
