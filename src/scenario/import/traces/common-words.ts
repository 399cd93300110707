/**
 * No pattern tells `/alice` from `/about`, however many traces there are. So a word of a path, of a span's name or of a
 * host in the internet reaches a draft only if it is on this list, which has no names of people.
 */
const COMMON_WORDS = new Set(
  // By line: structure, verbs, accounts, trade, money, content, travel, operations, and vendors.
  `api rest graphql rpc public internal admin app web www static asset index home about help docs http com net org io
  get post put patch delete create update list search find query send receive process publish consume handle run sync check
  login logout signin signup register auth oauth sso token session user account profile me customer member team setting
  shop store cart basket checkout order product item catalog category price pricing stock inventory shipping browse buy
  pay payment billing invoice card bank loan transfer transaction subscription plan quote currency tax refund
  article comment feed message mail email notification notify event file image media video upload download review rating
  booking reservation hotel flight trip ticket location map address route calendar recommendation
  job task queue worker report export import dashboard config status data metric log hook webhook callback
  stripe paypal adyen twilio sendgrid mailgun slack github google googleapis amazonaws azure cloudflare okta sentry`.split(
    /\s+/,
  ),
)

const isCommon = (word: string): boolean =>
  COMMON_WORDS.has(word) || COMMON_WORDS.has(word.replace(/s$/, '')) || /^v\d{1,2}$/.test(word)

/** `getCart` and `get-cart` have the same words. */
const hasOnlyCommonWords = (text: string): boolean =>
  text.split(/[-_]|(?<=[a-z])(?=[A-Z])/).every(word => isCommon(word.toLowerCase()))

/** A path, a name or a host with `*` for each part that is not known to be common. */
export const masked = (text: string): string =>
  text.replace(/[^ /.]+/g, part => (hasOnlyCommonWords(part) ? part : '*'))
