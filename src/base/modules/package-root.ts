import { createRequire } from 'node:module'
import { dirname } from 'node:path'

/** The folder of the package. It is found by name, because the source and the bundle lie at different depths. */
export const packageRoot = (): string => dirname(createRequire(import.meta.url).resolve('nines/package.json'))
