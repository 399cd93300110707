import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'

/** Reads UTF-8, or UTF-16 with its byte-order mark. A byte that is not valid becomes U+FFFD. */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes, 'utf-8')
