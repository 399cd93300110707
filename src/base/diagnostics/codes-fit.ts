import { type CodePage, errorPage } from './page.js'

/** S146 to S148: files that `nines calc fit` rejects. */
export const fitPages: readonly CodePage[] = [
  errorPage(
    'S146',
    'no single column of times to fit',
    'A fit needs a column of lifetimes or repair times, or the starts of failures. Name the first with `--column`, and the second with `--start-column`. The limit is 5 million times.',
  ),
  errorPage(
    'S147',
    'unclear censoring',
    'A time is censored if the part still ran when observation stopped. Counting it as a failure makes lives look shorter. Programs differ in what 0, 1 and 2 mean, so name the censored rows, as in `--censored status=0`.',
  ),
  errorPage(
    'S148',
    'no times to fit',
    'Every time is zero, or no incident starts between `--from` and `--to`. Dates alone give a time only where one part has failed twice. `--by none` takes all rows as one part.',
  ),
]
