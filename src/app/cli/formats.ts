/** Formats of results. They are apart from the renderers, so that help does not load those. */
export const FORMATS = ['text', 'json', 'markdown', 'junit', 'csv', 'html'] as const
export type OutputFormat = (typeof FORMATS)[number]

export const COMPARE_FORMATS = ['text', 'json', 'markdown', 'csv', 'html'] as const
export type CompareFormat = (typeof COMPARE_FORMATS)[number]

/** Formats of the problems of a scenario. */
export const PROBLEM_FORMATS = ['text', 'concise', 'json', 'github'] as const
export type ProblemFormat = (typeof PROBLEM_FORMATS)[number]
