import { type CodePage, notePage, warningPage } from './page.js'

export const samplingPages: readonly CodePage[] = [
  warningPage(
    'R553',
    'remark',
    'the load exceeds the capacity',
    'The requests in a second times their mean work are more than the service can work on at once, even with all instances up. Its queues fill without any fault, so the run will show little else. This is said before a long run, and by `--dry-run`. Check `arrivals`, `service` and `concurrency`.',
  ),
  notePage(
    'R464',
    'remark',
    'sampled traffic would be much faster',
    'The forecast has more than a billion events, and every request is simulated. With `--traffic sampled`, or `traffic: sampled` in the file, requests are simulated around faults and in a sample of the other time. The confidence intervals include the error of the sample. Figures about single members are not available then.',
  ),
  notePage(
    'R465',
    'remark',
    'the forecast leaves out the sample of requests',
    'The trials run without requests, and a sample of requests is simulated after them. Its size depends on how many of them fail, so it is not known in advance. It usually takes seconds to minutes. The time and the events in the forecast are those of the trials alone.',
  ),
]
