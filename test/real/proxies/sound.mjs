// Sound configurations of each proxy, for edits of single names. Words in capitals are the user's, and are never edited.

/** `newer` has lines that came after the real program's version. Each takes the place of `LATER`. */
export const textProxies = {
  nginx: {
    image: 'nginx:1.22.1',
    path: '/etc/nginx/nginx.conf',
    newer: [
      'http2 on;',
      'http3 on;',
      'keepalive_min_timeout 1s;',
      'add_header X-PORT $request_port;',
      'early_hints 1;',
    ],
    text: `events { worker_connections 100; }
http {
  log_format SHORT '$remote_addr $request_method $upstream_addr $request_time';
  access_log off;
  map $http_upgrade $UPGRADE { default UPGRADE; '' CLOSE; }
  limit_req_zone $binary_remote_addr zone=EACH:1m rate=50r/s;
  upstream POOL { least_conn; server SERVER:80 weight=2 max_fails=3 fail_timeout=5s; keepalive 16; }
  server {
    listen PORT default_server reuseport;
    server_name HOST;
    LATER
    client_max_body_size 20m;
    gzip on;
    gzip_proxied any;
    proxy_ignore_client_abort on;
    location / {
      proxy_http_version 1.1;
      proxy_set_header CONNECTION $UPGRADE;
      proxy_set_header X-FOR $proxy_add_x_forwarded_for;
      proxy_read_timeout 90s;
      proxy_next_upstream error timeout;
      limit_req zone=EACH burst=20 nodelay;
      add_header X-HOST $server_name always;
      proxy_pass http://POOL;
    }
    location /OLD { expires max; rewrite ^ /NEW$request_uri permanent; }
    location /SAY { if ($ssl_protocol) { return 200 $connection_requests; } }
  }
}
`,
  },

  haproxy: {
    image: 'haproxy:2.6.12',
    path: '/usr/local/etc/haproxy/haproxy.cfg',
    newer: ['option forwarded', 'guid ONE', 'hash-preserve-affinity always', 'timeout client-hs 5s'],
    text: `global
  maxconn 500
  log stdout format raw local0 info
  tune.ssl.default-dh-param 2048
defaults
  mode http
  log global
  option httplog
  option redispatch
  timeout connect 2s
  timeout client 30s
  timeout server 30s
frontend FRONT
  bind :PORT
  acl API path_beg /API
  acl NAMED hdr(HOST),lower -m end .TEST
  stats enable
  stats uri /STATS
  http-request redirect location /NEW code 301 if { path /OLD }
  http-response set-header X-FROM %[src]
  use_backend API if API
  default_backend WEB
backend WEB
  LATER
  balance leastconn
  option forwardfor if-none
  cookie ID insert indirect nocache
  http-request set-header X-PATH %[path]
  server ONE SERVER:80 check inter 2s fall 3 cookie A
backend API
  compression algo gzip
  http-request replace-path /API(.*) /V1\\1
  server ONE SERVER:80 maxconn 30
backend SPARE
  option log-health-checks
  http-request deny deny_status 429 if { method POST }
  server ONE SERVER:80 weight 5 backup
`,
  },

  caddy: {
    image: 'caddy:2.6.2',
    path: '/etc/caddy/Caddyfile',
    newer: [
      'log_skip /QUIET',
      'log_append A B',
      'handle_errors 404 {\n respond GONE\n}',
      'reverse_proxy /B SERVER:80 {\n lb_policy client_ip_hash\n}',
    ],
    text: `{
  admin off
  grace_period 5s
  servers {
    timeouts {
      read_body 10s
    }
  }
}
SITE {
  LATER
  encode zstd gzip
  log {
    output stdout
    format json
  }
  request_body {
    max_size 10MB
  }
  @OLD path /OLD
  redir @OLD /NEW permanent
  handle_path /API/* {
    reverse_proxy SERVER:80 {
      lb_policy round_robin
      lb_try_duration 1s
      header_up X-WAY API
    }
  }
  handle {
    reverse_proxy SERVER:80 {
      flush_interval -1
      transport http {
        dial_timeout 2s
      }
    }
  }
}
OTHER {
  @READ method GET
  uri strip_prefix /A
  header X-A B
  file_server @READ browse {
    precompressed gzip
  }
}
`,
  },
};

/** The real releases, oldest first. */
export const traefikReleases = ['2.11.2', '3.0.0', '3.7.1'];

/** Static settings, each with the first of the real releases that has it. */
export const staticSettings = [
  ['2.11.2', 'log.level', 'ERROR'],
  ['2.11.2', 'accessLog.fields.headers.defaultMode', 'drop'],
  ['2.11.2', 'accessLog.filters.statusCodes', '500-599'],
  ['2.11.2', 'metrics.prometheus.addRoutersLabels', true],
  ['2.11.2', 'certificatesResolvers.LE.acme.httpChallenge.entryPoint', 'WEB'],
  ['2.11.2', 'entryPoints.WEB.transport.lifeCycle.graceTimeOut', '1s'],
  ['2.11.2', 'entryPoints.WEB.forwardedHeaders.trustedIPs', '10.0.0.0/8'],
  ['2.11.2', 'entryPoints.WEB.http2.maxConcurrentStreams', 100],
  ['2.11.2', 'serversTransport.forwardingTimeouts.dialTimeout', '5s'],
  ['3.0.0', 'entryPoints.WEB.asDefault', true],
  ['3.0.0', 'log.noColor', true],
  ['3.7.1', 'experimental.fastProxy.debug', true],
  ['3.7.1', 'entryPoints.WEB.allowACMEByPass', true],
  ['3.7.1', 'entryPoints.WEB.observability.accessLogs', false],
  ['3.7.1', 'entryPoints.WEB.http.encodedCharacters.allowEncodedSlash', true],
];

/** Settings of the router, service and middleware `SHOP`. A configuration takes the middleware of one line. */
export const routeSettings = [
  ['2.11.2', 'routers.SHOP.priority', 10],
  ['2.11.2', 'routers.SHOP.entryPoints', 'WEB'],
  ['2.11.2', 'services.SHOP.loadBalancer.passHostHeader', true],
  ['2.11.2', 'services.SHOP.loadBalancer.sticky.cookie.httpOnly', true],
  ['3.0.0', 'services.SHOP.loadBalancer.sticky.cookie.maxAge', 60],
  ['3.7.1', 'services.SHOP.loadBalancer.strategy', 'wrr'],
  ['3.7.1', 'routers.SHOP.observability.metrics', false],
];

export const middlewareSettings = [
  ['2.11.2', 'middlewares.SHOP.headers.customFrameOptionsValue', 'DENY'],
  ['2.11.2', 'middlewares.SHOP.headers.accessControlMaxAge', 100],
  ['2.11.2', 'middlewares.SHOP.rateLimit.average', 100],
  ['2.11.2', 'middlewares.SHOP.stripPrefix.prefixes', '/API'],
  ['3.0.0', 'middlewares.SHOP.compress.includedContentTypes', 'text/html'],
  ['3.7.1', 'middlewares.SHOP.headers.contentSecurityPolicyReportOnly', 'A'],
];
