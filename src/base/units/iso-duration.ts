/** `PT1H30M`, as in ISO 8601. */
const ISO = /^P(?:(\d+)Y)?(?:(\d+)M)?(?:(\d+)W)?(?:(\d+)D)?(?:T(?=\d)(?:([\d.,]+)H)?(?:([\d.,]+)M)?(?:([\d.,]+)S)?)?$/i

/** Translates a duration of ISO 8601 to the units used here, with `mo` for months. Other texts stay as they are. */
export function fromIso(text: string): string {
  const found = /^P./i.test(text) ? ISO.exec(text) : null
  if (found === null) return text
  const units = ['y', 'mo', 'w', 'd', 'h', 'm', 's']
  return units
    .flatMap((unit, i) => (found[i + 1] === undefined ? [] : [found[i + 1].replace(',', '.') + unit]))
    .join('')
}
