import { sep } from 'node:path'

/** A path as results and written files have it, so that they are the same on Windows, which reads slashes too. */
export const withSlashes = (path: string): string => path.replaceAll(sep, '/')
