import { type CodePage, notePage } from './page.js'

export const forcingPages: readonly CodePage[] = [
  notePage(
    'R503',
    'remark',
    'figures from importance sampling',
    'The trials had too few outages for a target, for the requested precision, or for any figure. So runs with forced failures followed. Each begins with one failure and ends when all is repaired. Further failures and long repairs are made likely in it, and its downtime is weighted by how much rarer they really are. Availability, downtime, outages a year and their causes come from these runs. All other figures come from the trials. `--fidelity full` turns this off.',
  ),
  notePage(
    'R504',
    'doubt',
    'no importance sampling',
    'The trials had too few outages, and runs with forced failures could not replace them. Either the scenario has something that they do not force, such as faults on a schedule, or their result could not be trusted. The figures and verdicts are those of the trials, with a bound for outages that are too rare to be seen. `nines solve` may have a formula for the system.',
  ),
  notePage(
    'R508',
    'remark',
    'a comparison with importance sampling',
    'Outages or losses of data were too rare for the trials of some variants. Their figures come from runs with forced failures, as in R503. Those of two variants count as independent, so differences of less than a few percent are not found. `--fidelity full` turns this off.',
  ),
  notePage(
    'R509',
    'doubt',
    'no importance sampling for a variant',
    'Outages or losses of data were too rare for the trials of these variants, and runs with forced failures could not replace them, as in R504. The comparison uses their trials, with a bound for what is too rare to be seen.',
  ),
  notePage(
    'R510',
    'remark',
    'importance sampling may follow',
    'By the rates in the scenario, the trials will see too few outages or losses of data. If that leaves a target open, runs with forced failures follow them, as in R503. The time and the precision in the forecast are those of the trials alone.',
  ),
]
