/** A Prometheus and an Alertmanager that watch one service: from its outages to pages. */
export type { PagerConfig, PagerOffsets, ScrapedSeries } from './config.js'
export { timeToPage } from './delay.js'
export { firstPagerState, type PagerState, PrometheusPager } from './prometheus-pager.js'
export { partsOf, recordingsOf, rulesBehind, usableAlerts } from './usable-alerts.js'
