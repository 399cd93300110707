/**
 * Brings what earlier releases have stored to the forms of today, with one function for each format. The rest of the
 * source knows only those forms. A fact that a release did not record stays absent.
 */
export { upgradeBaseline } from './baseline.js'
export { digestsOfReleases } from './earlier-digests.js'
export { upgradeResult } from './result.js'
export { upgradeTrial } from './trial.js'
