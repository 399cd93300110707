import { type CodePage, errorPage } from './page.js'

const risk = 'faults: { bad-config: { mtbf: 120d, for: 1h, errors: { service: site, share: 20% } } }'

/** S236 and S237: errors in services without nodes. */
export const partialOutagePages: readonly CodePage[] = [
  errorPage(
    'S236',
    'a key about members in a service without nodes',
    'A service without `on` has no members. Only faults with `errors` and its dependencies take it down. So it has nothing to count, to fail over to or to balance.',
    `services: { site: { needs: 2 } }\n${risk}`,
    `services: { site: {} }\n${risk}`,
  ),
  errorPage(
    'S237',
    'a service that nothing can take down',
    'The service has no `on`, no `errors`, no hard dependency and no fault with `errors`. It would be available 100% of the time and meet every target. Probably `on` was forgotten.',
    'services: { site: {} }',
    'services: { site: { on: web } }',
  ),
]
