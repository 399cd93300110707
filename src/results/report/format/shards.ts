import { duration } from './numbers.js'
import { shareText } from './percent-text.js'

/** `0.00014% of the shards are down on average, each for 45s a year` */
export function shardsText(share: number, period: { readonly text: string; readonly length: number }): string {
  return `${shareText(share)} of the shards are down on average, each for ${duration(share * period.length)} ${period.text}`
}
