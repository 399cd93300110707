export { type BugCostOptions, bugCost } from './bug-cost.js'
