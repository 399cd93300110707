import type { PagerConfig, PagerOffsets } from './config.js'
import { firstPagerState, PrometheusPager } from './prometheus-pager.js'

/** The time until a failure of a healthy service pages, if it begins at time 0 and lasts; null if it never does. */
export function timeToPage(
  config: PagerConfig,
  offsets: PagerOffsets,
  { share, down }: { readonly share: number; readonly down: readonly number[] },
): number | null {
  const state = firstPagerState(config, offsets)
  const pager = new PrometheusPager(config, state)
  pager.setFailingShare(share, 0)
  for (const target of down) if (1 + target < state.histories.length) pager.setTarget(target, false, 0)
  for (let now = pager.next; now < Infinity; now = pager.next)
    if (pager.advance(now).some(({ kind }) => kind === 'page')) return now
  return null
}
