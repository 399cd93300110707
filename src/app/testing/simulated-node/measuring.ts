import { absent, EPOCH, ignoring, lacking, loop, perProcess, timestampOn } from './system.js'

// What programs measure of their own process. No time passes within a step and memory has no limit, so all of it is 0.

const marks = perProcess(() => new Map<string, number>())

function mark(name: string): object {
  marks().set(name, timestampOn('now'))
  return { name, entryType: 'mark', startTime: timestampOn('now'), duration: 0 }
}

function measure(
  name: string,
  from?: string | { start?: string | number; end?: string | number },
  to?: string,
): object {
  const { start = 0, end = timestampOn('now') } = typeof from === 'object' ? from : { start: from, end: to }
  const timeOf = (moment: string | number): number => (typeof moment === 'number' ? moment : (marks().get(moment) ?? 0))
  return { name, entryType: 'measure', startTime: timeOf(start), duration: timeOf(end) - timeOf(start) }
}

export const performance = {
  mark,
  measure,
  timeOrigin: EPOCH,
  now: (): number => timestampOn('now'),
  eventLoopUtilization: () => ({ idle: timestampOn('now'), active: 0, utilization: 0 }),
}

ignoring(performance, 'markResourceTiming clearMarks clearMeasures clearResourceTimings setResourceTimingBufferSize')
lacking(
  performance,
  'performance',
  'getEntries getEntriesByName getEntriesByType timerify toJSON addEventListener removeEventListener dispatchEvent',
)

class PerformanceObserver {
  observe(): void {
    loop.omit('a `PerformanceObserver` was told of nothing, because it is not simulated')
  }

  disconnect(): void {}
}

function monitorEventLoopDelay(): object {
  const histogram = { count: 0, min: 0, max: 0, mean: 0, stddev: 0, exceeds: 0, percentile: () => 0 }
  ignoring(histogram, 'enable disable reset')
  return histogram
}

export const perfHooks = (): object =>
  absent('perf_hooks', { performance, PerformanceObserver, monitorEventLoopDelay, constants: {} })

export const v8 = (): object =>
  absent('v8', {
    getHeapSpaceStatistics: () => [],
    getHeapStatistics: () => ({ total_heap_size: 0, used_heap_size: 0, heap_size_limit: 2 ** 32 }),
  })
