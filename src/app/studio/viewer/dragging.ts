/** Positions are in pixels from the top left corner of the element. */
interface Gestures {
  click(x: number, y: number): void
  drag(from: number, to: number): void
}

/** A shorter movement is a click, in pixels. */
const LEAST_DRAG = 4

/** Listens for the mouse, a finger or a pen. */
export function listenForGestures(target: HTMLElement, { click, drag }: Gestures): void {
  target.onpointerdown = down => {
    if (down.button !== 0) return
    const { left, top } = target.getBoundingClientRect()
    let moved = false
    target.setPointerCapture(down.pointerId)
    target.onpointermove = ({ clientX }) => {
      moved ||= Math.abs(clientX - down.clientX) >= LEAST_DRAG
      if (moved) drag(down.clientX - left, clientX - left)
    }
    target.onpointerup = target.onpointercancel = ({ type }) => {
      target.onpointermove = target.onpointerup = null
      if (!moved && type === 'pointerup') click(down.clientX - left, down.clientY - top)
    }
  }
}
