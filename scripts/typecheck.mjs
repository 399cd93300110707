// Checks the types of the source. The studio is apart, because only it may use the DOM.
import { compile } from './run-node.mjs'

compile('src')
compile('src/app/studio')
