/**
 * Makes controls, line breaks and bidirectional overrides from a file visible, because they would act on the reader's
 * terminal. An escape sequence can rewrite the text above it, and an override can make text read backwards
 * (CVE-2021-42574).
 */
export function escapeControls(text: string): string {
  let out = ''
  let at = 0
  for (const character of text) {
    const code = character.codePointAt(0)!
    out += isControl(code) && !joinsEmoji(text, at) ? escaped(code) : character
    at += character.length
  }
  return out
}

const JOINER_OF_EMOJI = /(?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}]\uFE0F?)\u200D(?=\p{Extended_Pictographic})/uy

/** A joiner between two emoji makes one picture of them, and hides nothing. */
function joinsEmoji(text: string, at: number): boolean {
  JOINER_OF_EMOJI.lastIndex = at
  return JOINER_OF_EMOJI.test(text)
}

export function isControl(code: number): boolean {
  return (
    code < 0x20 ||
    (code >= 0x7f && code <= 0x9f) ||
    code === 0x061c ||
    (code >= 0x200b && code <= 0x200f) ||
    (code >= 0x2028 && code <= 0x202e) ||
    (code >= 0x2060 && code <= 0x206f) ||
    (code >= 0xd800 && code <= 0xdfff) ||
    code === 0xfeff ||
    (code >= 0xfff9 && code <= 0xfffb) ||
    (code >= 0xe0000 && code <= 0xe0fff)
  )
}

function escaped(code: number): string {
  if (code === 9) return '\\t'
  if (code === 10) return '\\n'
  if (code === 13) return '\\r'
  return code < 0x100 ? '\\x' + code.toString(16).padStart(2, '0') : '\\u{' + code.toString(16) + '}'
}
