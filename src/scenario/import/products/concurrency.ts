/** How many requests a container works on at once, where its settings say so. */
import { entry, guess, type OutputEntry } from '../entry.js'
import { figures } from '../figures.js'
import type { ImportedUnit } from '../system.js'
import { ProductSettings, positive } from './settings.js'

/** These workers of Gunicorn serve many requests each. */
const ASYNCHRONOUS = /gevent|eventlet|uvicorn|tornado|aiohttp/i

/** A setting that is the limit by itself: of Tomcat, PHP-FPM, and PostgreSQL or MySQL. */
const LIMITS = 'server tomcat threads max|server tomcat max threads|pm max children|max connections'

const MOST = 100_000

export function concurrencyOf({ containers }: ImportedUnit): OutputEntry {
  const settings = new ProductSettings(containers)
  const isStore = containers.some(({ image }) => /postgres|mysql|mariadb/.test(image))
  const limit = settings.find(isStore ? LIMITS : LIMITS.replace('|max connections', ''), positive)
  if (limit !== undefined) return entry('concurrency', Math.min(MOST, limit.value), limit.place)
  const own = new ProductSettings(containers, false)
  const isForking = own.has(/\b(gunicorn|uwsgi|puma)|RAILS_MAX_THREADS/i) && !own.has(ASYNCHRONOUS)
  const workers = own.find('workers|processes|w|web concurrency', positive)
  const threads = own.find('threads|rails max threads', positive)
  const stated = workers ?? threads
  if (!isForking || stated === undefined) return figures.concurrency
  const count = Math.min(MOST, (workers?.value ?? 1) * (threads?.value ?? 1))
  // The other factor may stand in a file of the image.
  if (workers === undefined || threads === undefined)
    return guess('concurrency', count, 'workers times threads', stated.place)
  return entry('concurrency', count, stated.place, 'workers times threads')
}
