import { readFileSync } from 'node:fs'

const { exports } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))

/** The entries of the library, such as `app/api/kernel`: a path in both `src` and `dist`, without its extension. */
export const ENTRIES = Object.values(exports).flatMap(target => /^\.\/dist\/(.*)\.js$/.exec(target.default)?.[1] ?? [])
