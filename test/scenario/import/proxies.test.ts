import { describe, expect, it } from 'vitest'
import { imported } from './importing.js'

describe('HAProxy', () => {
  it.each([
    ['', '', true],
    ['option httpchk GET /health', '', false],
    ['option pgsql-check user a', '', false],
    ['option tcp-check\n  tcp-check connect', '', true],
    ['option tcp-check\n  tcp-check send PING\n  tcp-check expect string PONG', '', false],
    ['option httpchk\n  option tcp-check', '', true],
    ['', 'ssl', false],
    ['', 'ssl port 81', true],
    ['', 'ssl no-check-ssl', true],
    ['', 'check-ssl port 81', false],
  ])('says whether the check only connects: %s %s', async (lines, options, connectOnly) => {
    const { said } = await imported({
      'haproxy.cfg': `backend web\n  ${lines}\n  server a 10.0.0.1:80 check ${options}`,
    })
    expect(said.services.web.balancer['health-check']['connect-only']).toBe(connectOnly)
  })

  it('applies defaults, and default-server to later servers only', async () => {
    const { said, text, comments } = await imported({
      a: `defaults base
  contimeout 1500
  option redispatch
  option allbackups
defaults
  retries 9
backend web from base
  no option allbackups
  balance uri path-only
  hash-type consistent
  server a 10.0.0.1:80 check inter 500 fall 1
  default-server weight 7 check
  server b 10.0.0.2:80 backup agent-check maxconn "\${LIMIT-12}"
  server c 10.0.0.3:80 disabled
  server-template t 2-4 _http._tcp.web no-check
  frobnicate 1`,
    })
    expect(said.nodes.t.count).toBe(3)
    expect(said.services.web.balancer).toEqual({
      policy: {
        haproxy: {
          balance: { uri: { 'path-only': true, type: 'consistent' } },
          retries: 3,
          redispatch: -1,
          'connect-timeout': '1500ms',
          'queue-timeout': '1500ms',
          servers: { a: { weight: 1 }, b: { weight: 7, maxconn: 12, backup: true }, t: { weight: 7 } },
        },
      },
      'connect-timeout': '1500ms',
      'health-check': { haproxy: { inter: '500ms', fall: 1, rise: 2 }, 'connect-only': true },
    })
    expect(text).toMatch(/weight: 7 +# a:12/)
    for (const item of ['13: `b` has inter 2s', '14: server `c`', '15: `t` has no check', '16: `frobnicate` is not']) {
      expect(comments).toContain(`a:${item}`)
    }
  })

  it('reads several files as one, with conditions, variables and tracked servers', async () => {
    const { said, text } = await imported({
      a: 'defaults\n.if 0\n retries 1\n.else\n retries 2\n.endif\nbackend x\n server s h:80 check rise 5',
      b: 'backend y\n server other h:443 track x/s weight "$W"',
    })
    expect(said.services.y).toMatchObject({
      on: 's',
      balancer: { policy: { haproxy: { retries: 2 } }, 'health-check': { haproxy: { rise: 5 } } },
    })
    expect(text).toContain('FILL IN: a variable (b:2)')
  })

  it.each([
    ['option httpchk', true],
    ['option httpchk GET /primary', true],
    ['tcp-check expect string role:master', true],
    ['option httpchk GET /replica', false],
  ])('tells failover from balancing: %s', async (check, isFailover) => {
    const { said } = await imported({
      a: `listen db\n ${check}\n default-server check port 8008\n server a a\n server b b`,
    })
    expect('standby' in said.services.db).toBe(isFailover)
  })

  it('makes names valid and distinct', async () => {
    const { said } = await imported({ a: 'backend _a:b\n server 1 x\n server null y\nbackend 1e3\n server 1 z' })
    expect([said.services['a-b'].on, said.services['1e3'].on]).toEqual([['1', 'null'], '1_2'])
  })

  it('leaves out the requests of large pools, and says so', async () => {
    const { said, err } = await imported({ a: 'backend b\n server-template s 200 h check' })
    expect(said.workload).toBeUndefined()
    expect(err).toContain('the balancer has no effect')
  })
})

describe('nginx', () => {
  it('follows includes, and inherits from outer blocks', async () => {
    const { said, comments } = await imported(
      { 'x/main': 'http { proxy_connect_timeout 2; include /etc/nginx/conf.d/*.conf; include gone; include main; }' },
      {
        'x/conf.d/a.conf': `upstream App { least_conn;
          server a:80 weight=3 fail_timeout=0; server b backup max_fails=2; server c down; }
          server { location /x { proxy_pass http://app; }
          location / { proxy_next_upstream error http_502; proxy_pass http://app$request_uri; } }`,
      },
    )
    expect(said.services.App.balancer).toEqual({
      policy: {
        nginx: {
          idempotent: true,
          method: 'least-conn',
          'next-on': ['error', 502],
          servers: {
            a: { weight: 3, 'max-fails': 1, 'fail-timeout': '0s' },
            b: { weight: 1, 'max-fails': 2, 'fail-timeout': '10s', backup: true },
          },
        },
      },
      'connect-timeout': '2s',
    })
    expect(comments).toContain('main:1: `gone` was not found')
    expect(comments).toContain('conf.d/a.conf:3: this location has other')
  })

  it('reads streams, sockets, and addresses in variables', async () => {
    const { said, err } = await imported({
      a: `stream { upstream db { hash $remote_addr consistent; server [::1]:1; server [::1]:2; } server { proxy_pass db; } }
        http { map $host $to { default blue; x green; } server { set $api http://api:3000;
          location /a { proxy_pass $api; } location /b { proxy_pass http://$to; proxy_next_upstream off; }
          location /c { fastcgi_pass unix:/run/php.sock; } location /d { proxy_pass http://$host; } } }`,
    })
    expect(Object.keys(said.services)).toEqual(['db', 'api', 'blue', 'green', 'local-php.sock', 'nginx'])
    expect(said.services.db.on).toHaveLength(2)
    expect(err).toContain('a:4: the address of `proxy_pass` depends on the request')
  })

  it.each([
    'upstream u { server a; check interval=3000 fall=4 rise=1; }',
    'upstream u { server a; } server { proxy_connect_timeout 1; proxy_pass u; health_check interval=3 fails=4; }',
  ])('takes over the active check of %s', async a => {
    expect((await imported({ a })).said.services.u.balancer['health-check'].envoy).toEqual({
      interval: '3s',
      timeout: '1s',
      'unhealthy-threshold': 4,
      'healthy-threshold': 1,
    })
  })
})

it.each([
  'backend b\n retry-on none\n fullconn 0\n timeout server 0\n timeout check 0\n server a a check slowstart 0',
  'backend b\n retries 1000\n retry-on all-retryable-errors 503\n timeout server 24d\n server a a check fall 9999999',
  'backend b\n balance hdr(host)\n hash-balance-factor 150\n server a a minconn 50 maxconn 10\n server b b minconn 5',
  'backend b\n balance url_param id check_post 64\n server a a backup id 2\n server b b backup',
  'backend b\n balance static-rr\n server a a slowstart 1m\n server b a',
  'global\n spread-checks 50\nbackend b\n balance random(3)\n server a a check inter 1 rise 1',
  'backend b\n balance rdp-cookie\n option httpchk /master\n server a a check rise 1\n server-template b 40 b check',
  'upstream u { server a; server b backup; ip_hash; } server { proxy_read_timeout 0; proxy_pass http://u; }',
  'upstream u { least_time header; server a weight=1000 fail_timeout=1d max_fails=0 slow_start=1s; }',
])('writes a valid scenario for the unusual settings of %j', async a => {
  await imported({ a })
})

describe('what proxies do by default', () => {
  const balancerIn = async files => (await imported(files)).said.services.web.balancer

  it.each([
    ['worker_processes 8;', '', 8],
    ['worker_processes auto;', '', 4],
    ['worker_processes 1;', '', undefined],
    ['worker_processes 8;', 'zone web 64k;', undefined],
    ['', '', undefined],
  ])('"%s" and "%s" give nginx %s instances', async (main, upstream, instances) => {
    const conf = `${main} events {} http { upstream web { ${upstream} server a:80; server b:80; } }`
    expect((await balancerIn({ 'nginx.conf': conf })).instances).toBe(instances)
  })

  it.each([
    ['', 'maxconn 9', { 'queue-timeout': '2s' }],
    ['timeout queue 30s', 'maxconn 9', { 'queue-timeout': '30s' }],
    ['timeout queue 30s', '', {}],
    ['', 'minconn 2 maxconn 9', { 'queue-timeout': '2s', fullconn: 131 }],
    ['fullconn 7', 'minconn 2 maxconn 9', { 'queue-timeout': '2s', fullconn: 7 }],
  ])('"%s" and "%s" give HAProxy %j', async (line, options, expected) => {
    const frontends = 'frontend a\n  default_backend web\nfrontend b\n  maxconn 305\n  use_backend web if x\nfrontend c'
    const cfg = `global\n  maxconn 1000\n${frontends}\nbackend web\n  timeout connect 2s\n  ${line}\n  server a 10.0.0.1:80 ${options}`
    const { fullconn, 'queue-timeout': queueTimeout } = (await balancerIn({ 'haproxy.cfg': cfg })).policy.haproxy
    expect({ fullconn, 'queue-timeout': queueTimeout }).toEqual(expected)
  })

  it('`observe` of HAProxy counts ten errors as a failed check', async () => {
    const balancer = await balancerIn({ 'haproxy.cfg': 'backend web\n  server a 10.0.0.1:80 check observe layer7' })
    expect(balancer['health-check'].haproxy).toMatchObject({
      observe: 'layer7',
      'error-limit': 10,
      'on-error': 'fail-check',
    })
  })
})

describe('sticky sessions and limits', () => {
  const backend = (lines, options = 'check') =>
    `backend app\n mode http\n ${lines}\n server a h:1 ${options}\n server b i:1 ${options}`

  it.each([
    ['cookie WHO insert', 'check cookie x', true],
    ['cookie WHO insert dynamic', 'check', true],
    ['cookie WHO insert', 'check', undefined],
    ['stick-table type ip size 1k\n stick on src', 'check', true],
    ['stick on req.cook(ID)', 'check', true],
    ['stick on dst', 'check', undefined],
    ['stick on src if is_admin', 'check', undefined],
    ['option httpchk GET /primary\n stick on src', 'check', undefined],
  ])('`%s` with servers that have `%s` gives sticky: %s', async (lines, options, sticky) => {
    const { said, comments } = await imported({ a: backend(lines, options) })
    expect(said.services.app.balancer.sticky).toBe(sticky)
    expect(/`cookie`|`stick`|its users/.test(comments)).toBe(sticky === undefined)
  })

  it('writes a short horizon where the users cannot be sampled', async () => {
    const draftWith = async options => (await imported({ a: backend('cookie WHO insert', options) })).said
    expect(await draftWith('cookie x')).toMatchObject({ horizon: '1h', traffic: 'full' })
    expect((await draftWith('cookie x check')).horizon).toBe('1y')
  })

  it.each([
    ['', 'frontend f\n default_backend app', undefined],
    ['global\n maxconn 50', '', 50],
    ['global\n maxconn 50', 'frontend f\n maxconn 20\n default_backend app', 20],
    ['global\n maxconn 50', 'frontend f\n maxconn 90\n default_backend app', 50],
    ['defaults\n maxconn 20', 'frontend f\n default_backend app\nfrontend g\n use_backend app if x', 40],
    ['defaults one\n maxconn 20\ndefaults two\n maxconn 70', 'frontend f from one\n default_backend app', 20],
  ])('%j and %j limit all requests to %s', async (head, frontends, limit) => {
    const { said } = await imported({ a: `${head}\n${frontends}\n${backend('')}` })
    expect(said.services.app.balancer.policy.haproxy['total-maxconn']).toBe(limit)
  })

  it('takes `sticky` of nginx, and asks for the status that it retries', async () => {
    const { said } = await imported({
      a: 'upstream app { sticky cookie id; server a; server b; }\nserver { location / { proxy_pass http://app; proxy_next_upstream error http_502; } }',
    })
    expect(said.services.app).toMatchObject({ 'error-status': 503, balancer: { sticky: true } })
  })
})
