/** Manifests seldom show who calls whom, and an imported service without its dependencies looks excellent. */
import { type Problem, problem, say, words } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { leadService } from '../services/lead-service.js'
import { servicesUsed } from '../services/nesting.js'
import { hasNoNodes } from '../services/service-kind.js'
import { hasPrimary } from '../services/service-shape.js'
import { spanOf } from '../text/tree.js'

export const LONE_ENTRY = 'S391'

/** Among fewer other services, one may well stand alone. */
const SOME = 2
/** Among this many, an entry usually reaches more than this share of them. */
const MANY = 8
const FEW = 0.25

/** For a scenario with placeholders. A route has no nodes, and its dependencies come from traces. */
export function loneEntry(root: Root, scenario: Scenario): Problem[] {
  const services = scenario.services.slice(0, root.services.length)
  const entry = scenario.expectations.length === 0 ? 0 : leadService(scenario)
  // A database calls no other service, so traces would add nothing.
  const isStore = hasPrimary(services[entry]) || services[entry].stateful === true
  if (services.length <= SOME || hasNoNodes(services[entry])) return []
  const reached = new Set([entry])
  for (const s of reached) for (const used of servicesUsed(scenario.services[s])) reached.add(used)
  const needed = reached.size - 1
  const others = services.length - 1
  if (needed > 0 && (others < MANY || needed >= FEW * others)) return []
  const how = words(`${needed === 0 ? 'none' : `only ${needed}`} of the ${others}`)
  const message = say`${services[entry].id} depends on ${how} other services, so its figure may be far too good`
  const help = [
    isStore
      ? words('add the service that uses it, with `depends-on`, and put the target on that one')
      : words('write what it needs under `depends-on`; traces show that, and `nines init --import` reads them'),
  ]
  return [problem(LONE_ENTRY, 'warning', message, { span: spanOf(root.services[entry].namePlace), help })]
}
