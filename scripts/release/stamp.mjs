// Every page in reports/measured names the version that was measured, in the line after its title.
import { readdirSync, readFileSync } from 'node:fs'

export const VERSION = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).version

export const stamped = page => page.replace('\n\n', `\n\nMeasured with version ${VERSION}.\n\n`)

/** The version that a page names; undefined if it has no stamp. */
export const stampOf = page => /^# .*\n\nMeasured with version (\d+\.\d+\.\d+(?:-\w+)?)\.\n/.exec(page)?.[1]

/** The paths of the pages with tables of their own, from the root of the repository. */
export const measuredPages = () =>
  readdirSync(new URL('../../reports/measured', import.meta.url))
    .filter(name => name !== 'README.md' && name !== 'claims.md')
    .map(name => `reports/measured/${name}`)
