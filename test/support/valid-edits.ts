import { afterEach, expect } from 'vitest'
import { invalidEdits } from './refused-edits.js'

// The product drops such an edit in silence, so no test would notice it by itself.
afterEach(() => expect(invalidEdits()).toEqual([]))
