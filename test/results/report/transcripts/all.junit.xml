<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="Web shop in three zones" tests="4" failures="1" errors="2" skipped="0" time="0">
    <testcase classname="scenarios/web-shop.yaml" name="availability(shop) &gt;= 99.95%" time="0"/>
    <testcase classname="scenarios/web-shop.yaml" name="longest-outage(shop) &lt;= 15m" time="0">
      <failure type="expectation" message="longest-outage(shop) &lt;= 15m: observed 3h 12m; 13 times the limit of the target">longest-outage(shop) &lt;= 15m: observed 3h 12m; 13 times the limit of the target</failure>
    </testcase>
    <testcase classname="scenarios/web-shop.yaml" name="the database comes back before anyone notices" time="0">
      <error type="inconclusive" message="failover(orders) p99 &lt;= 1s: observed 900ms (95% CI 700ms–1.3s); inconclusive: the interval straddles the threshold; about 900 more trials would decide it">failover(orders) p99 &lt;= 1s: observed 900ms (95% CI 700ms–1.3s); inconclusive: the interval straddles the threshold; about 900 more trials would decide it</error>
    </testcase>
    <testcase classname="scenarios/web-shop.yaml" name="detection(beats) p99 &lt;= 5s" time="0">
      <error type="inconclusive" message="detection(beats) p99 &lt;= 5s: observed too little data; inconclusive: no crash was there to detect">detection(beats) p99 &lt;= 5s: observed too little data; inconclusive: no crash was there to detect</error>
    </testcase>
    <system-out>warning[R402]: repair times are heavy-tailed: intervals of this kind covered 89 % instead of 95 % in our own trials
seed: web-shop
fingerprint: 9f86d081884c7d65
reproduce: nines run scenarios/web-shop.yaml --seed web-shop --trials 200</system-out>
  </testsuite>
  <testsuite name="A quiet pair" tests="0" failures="0" errors="0" skipped="0" time="0">
    <system-out>seed: 0
fingerprint: 9f86d081884c7d65
reproduce: nines run pair.yaml --seed 0 --trials 200</system-out>
  </testsuite>
  <testsuite name="\x1b[31mred\x1b[0m 東京データセンター &lt;/testcase&gt; `rm -rf` | 😀 \u{202e}gnp.exe" tests="4" failures="1" errors="2" skipped="0" time="0">
    <testcase classname="a file&apos;s &quot;name&quot;.yaml" name="availability(shop) &gt;= 99.95%" time="0"/>
    <testcase classname="a file&apos;s &quot;name&quot;.yaml" name="longest-outage(shop) &lt;= 15m" time="0">
      <failure type="expectation" message="longest-outage(shop) &lt;= 15m: observed 3h 12m; 13 times the limit of the target">longest-outage(shop) &lt;= 15m: observed 3h 12m; 13 times the limit of the target</failure>
    </testcase>
    <testcase classname="a file&apos;s &quot;name&quot;.yaml" name="the database comes back before anyone notices" time="0">
      <error type="inconclusive" message="failover(orders) p99 &lt;= 1s: observed 900ms (95% CI 700ms–1.3s); inconclusive: the interval straddles the threshold; about 900 more trials would decide it">failover(orders) p99 &lt;= 1s: observed 900ms (95% CI 700ms–1.3s); inconclusive: the interval straddles the threshold; about 900 more trials would decide it</error>
    </testcase>
    <testcase classname="a file&apos;s &quot;name&quot;.yaml" name="detection(beats) p99 &lt;= 5s" time="0">
      <error type="inconclusive" message="detection(beats) p99 &lt;= 5s: observed too little data; inconclusive: no crash was there to detect">detection(beats) p99 &lt;= 5s: observed too little data; inconclusive: no crash was there to detect</error>
    </testcase>
    <system-out>warning[R402]: repair times are heavy-tailed: intervals of this kind covered 89 % instead of 95 % in our own trials
seed: se ed\x07
fingerprint: 9f86d081884c7d65
reproduce: nines run &apos;a file&apos;\&apos;&apos;s &quot;name&quot;.yaml&apos; --seed $&apos;se ed\x07&apos; --trials 200</system-out>
  </testsuite>
</testsuites>
