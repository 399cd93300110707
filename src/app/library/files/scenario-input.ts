/** A scenario with the keys and values of its file. The build replaces this type by one with every key of the schema. */
export type ScenarioInput = { readonly [key: string]: unknown }
