import { button, dataIn, download } from './elements.js'
import { attachSorting } from './sortable-table.js'
import { linkViewer } from './viewer/links.js'
import { Viewer } from './viewer/viewer.js'

/** Adds viewers to the timelines in a part of a page, sorting to its long tables, and a button for its data. */
export function attachViewers(root: HTMLElement, onViewer?: (viewer: Viewer) => void): void {
  for (const host of root.querySelectorAll<HTMLElement>('.timeline')) {
    const viewer = new Viewer(host, dataIn(host, 'timeline')!)
    const { anchor } = host.dataset
    onViewer?.(viewer)
    // The result of an edited scenario is gone after a reload, so its address would lead nowhere.
    if (anchor !== undefined && host.closest('#result-0') === null) linkViewer(viewer, anchor)
    else viewer.markUnlinked()
  }
  for (const host of root.querySelectorAll('.sortable')) attachSorting(host)
  const save = (): void => download('result.json', `${JSON.stringify(dataIn(root, 'result'), null, 2)}\n`)
  root.querySelector('[data-name="end"]')?.append(button('Save the result as JSON', save))
}
