import { type Content, html, type Markup } from '../../results/report/timeline/index.js'

export function element<E extends HTMLElement = HTMLElement>(markup: Markup): E {
  const template = document.createElement('template')
  template.innerHTML = markup.text
  return document.adoptNode(template.content.firstElementChild as E)
}

export function fill(target: Element, content: Content): void {
  target.innerHTML = html`${content}`.text
}

/** The descendant with a `data-name`. */
export const part = <E extends HTMLElement = HTMLElement>(root: ParentNode, name: string): E =>
  root.querySelector<E>(`[data-name="${name}"]`)!

export function dataIn<T>(root: ParentNode, name: string): T | null {
  return JSON.parse(root.querySelector(`script[data-name="${name}"]`)?.textContent ?? 'null')
}

export function button(label: string, act: () => void): HTMLButtonElement {
  const made = element<HTMLButtonElement>(html`<button type="button">${label}</button>`)
  made.onclick = act
  return made
}

export function download(name: string, content: string | Uint8Array): void {
  const href = URL.createObjectURL(new Blob([content as BlobPart], { type: 'application/octet-stream' }))
  Object.assign(document.createElement('a'), { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), 60_000)
}
