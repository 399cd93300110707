// Loaded before a program: tells at its end, on a stream of its own, what the whole process took.
const { writeSync } = require('node:fs')
const { isMainThread } = require('node:worker_threads')

process.on('exit', () => {
  if (!isMainThread) return
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
  writeSync(3, JSON.stringify({ cpu: (userCPUTime + systemCPUTime) / 1e6, memory: maxRSS * 1024 }))
})
