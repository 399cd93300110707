/** Results as JSON, checked against their schemas. They have an index of their own, because zod takes long to load. */
export { spaceTimeSchema, writeSpaceTime } from '../check/space-time-schema.js'
export { withLaterFields } from '../later-fields.js'
export { parseOutageRecord } from '../outage-record.js'
export { type ParsedResult, parseResult, writeResult } from '../run/json.js'
export { runResultSchema } from '../run/schema.js'
export { faultTreeResultSchema, writeFaultTreeResult } from '../solve/fault-tree-schema.js'
export { solveResultSchema, writeSolveResults } from '../solve/solve-schema.js'
export { partOptions, storedSchemas } from '../stored.js'
