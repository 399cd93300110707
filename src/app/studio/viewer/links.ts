import { anchorIn, fragmentOf, viewIn } from './view-address.js'
import type { Viewer } from './viewer.js'

/** Browsers limit how often a page may change its address. In milliseconds. */
const PAUSE = 300

/** Calls `show` whenever the address names an anchor, also at once. */
export function onAnchor(anchor: string, target: HTMLElement, show: (fragment: string) => void): void {
  const follow = (): void => {
    const fragment = location.hash.slice(1)
    if (!target.isConnected || anchorIn(fragment) !== anchor) return
    for (let fold = target.closest('details'); fold; fold = fold.parentElement!.closest('details')) fold.open = true
    show(fragment)
    ;(target.closest('details, .further-outage') ?? target).scrollIntoView({ block: 'start' })
  }
  addEventListener('hashchange', follow)
  follow()
}

/** Keeps the view of a timeline in the address, so that a moment can be linked. */
export function linkViewer(viewer: Viewer, anchor: string): void {
  let timer: number | undefined
  viewer.onChange = () => {
    clearTimeout(timer)
    timer = window.setTimeout(
      () => history.replaceState(history.state, '', `#${fragmentOf(anchor, viewer.saved)}`),
      PAUSE,
    )
  }
  addEventListener('hashchange', () => clearTimeout(timer))
  onAnchor(anchor, viewer.host, fragment => {
    const saved = viewIn(fragment)
    if (saved !== null) viewer.restore(saved)
  })
}
