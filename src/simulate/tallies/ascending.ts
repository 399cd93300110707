/** Returns the distinct numbers in ascending order. A list of fewer than two is returned itself. */
export function ascending(numbers: readonly number[]): readonly number[] {
  if (numbers.length < 2) return numbers
  const sorted = [...numbers].sort((a, b) => a - b)
  return sorted.filter((value, i) => i === 0 || value !== sorted[i - 1])
}
