import { DECIMAL_PATTERN } from './decimal.js'
import { UNIT_PATTERNS } from './duration-units.js'

const parts = UNIT_PATTERNS.map(unit => `((\\s*,)?(\\s+[aA][nN][dD]\\s)?\\s*${DECIMAL_PATTERN}\\s*${unit})?`).join('')
const isoParts = '([0-9]+[yY])?([0-9]+[wW])?([0-9]+[dD])?'
const isoTime = ['hH', 'mM', 'sS'].map(unit => `([0-9]+([.,][0-9]+)?[${unit}])?`).join('')

/** The texts that `parseDuration` accepts, as a regular expression without flags. It does not check sizes. */
export const DURATION_PATTERN = `^\\s*((?=[0-9])${parts}|[pP](?=[0-9tT])${isoParts}([tT](?=[0-9])${isoTime})?)\\s*$`

/** The same for durations above zero. */
export const POSITIVE_DURATION_PATTERN = `^(?=(.*[^0-9.eE+-][eE]?)?[0-9.]*[1-9])${DURATION_PATTERN.slice(1)}`
