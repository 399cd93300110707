// A checked program runs on a simulated Linux, whatever the host is. So it sees `C:\shop` of Windows as `/C:/shop`, and
// the network folder `\\server\shop` as `/UNC/server/shop`. All other paths stay as they are.
import { sep } from 'node:path'

const IS_WINDOWS = sep === '\\'

export function toSimulatedPath(path: string, isWindows = IS_WINDOWS): string {
  if (!isWindows || !/^([a-z]:[\\/]|\\\\)/i.test(path)) return path
  return `/${path.replace(/^\\\\/, 'UNC/').replaceAll('\\', '/')}`
}

export function toHostPath(path: string, isWindows = IS_WINDOWS): string {
  if (!isWindows) return path
  return path
    .replace(/^\/([a-z]:)(\/|$)/i, '$1/')
    .replace(/^\/UNC\//, '//')
    .replaceAll('/', '\\')
}
