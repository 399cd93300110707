import { World } from '../../src/simulate/cluster/world/world.js'

/** Every snapshot that a test takes of a world is of one whose counts agree with each other. */
const checked = Symbol.for('nines: worlds are checked')

if (!(checked in World.prototype)) {
  const { snapshot } = World.prototype
  World.prototype.snapshot = function (this: World) {
    this.check()
    return snapshot.call(this)
  }
  Object.defineProperty(World.prototype, checked, { value: true })
}
