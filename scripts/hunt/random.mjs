/** Uniform numbers strictly between 0 and 1, by Doty-Humphrey's small fast counting generator. The seed is any text. */
export function randomOf(seed) {
  let [a, b, c, counter] = [1, 2, 3, 1]
  const next = () => {
    const sum = (a + b + counter) | 0
    counter = (counter + 1) | 0
    a = b ^ (b >>> 9)
    b = (c + (c << 3)) | 0
    c = (((c << 21) | (c >>> 11)) + sum) | 0
    return ((sum >>> 0) + 0.5) / 2 ** 32
  }
  for (const letter of seed) {
    a ^= letter.codePointAt(0)
    for (let round = 0; round < 16; round++) next()
  }
  return next
}
