/** The syntax of the configuration files of HAProxy and nginx, for importers. The package does not export it. */
export { type HaproxySection, inherited, sectionsOf } from '../haproxy/config-sections.js'
export { alone as serverFlags, microseconds } from '../haproxy/config-servers.js'
export { balanceOf, hashTypeOf, retriesOf } from '../haproxy/config-text.js'
export { type Line, linesOf } from '../haproxy/config-words.js'
export { type Directive, directivesOf } from '../nginx/config-blocks.js'
export { methodOf } from '../nginx/config-text.js'
export { milliseconds } from '../nginx/config-values.js'
