import { ZodError, type z } from 'zod'

/**
 * Parses a result that any version may have written. The schemas are strict, so that this version writes no field that
 * they lack. A later version may have added fields: then the result is returned as it is, with all of them.
 *
 * @throws ZodError with the fields that are missing or wrong
 */
export function withLaterFields<T>(schema: z.ZodType<T>, data: unknown): T {
  const parsed = schema.safeParse(data)
  if (parsed.success) return parsed.data
  const issues = parsed.error.issues.filter(({ code }) => code !== 'unrecognized_keys')
  if (issues.length === 0) return data as T
  throw new ZodError(issues)
}
