// The Compose projects that `convert.mjs` compares. `status` is the exit status that `convert` must have.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose files have variables

/** Lets a YAML text write `%{NAME}` for `${NAME}`, which JavaScript would fill in. */
const yaml = ([text]) => text.replaceAll('%{', '${');

export const projects = {
  'an override with !reset and !override': {
    files: {
      'compose.yaml': yaml`x-app: &app
  image: acme/app:%{TAG:-1}
  restart: always
services:
  web:
    <<: *app
    command: serve --port 80
    environment: [A=1, B=1, C]
    labels: {team: shop}
    ports: ["80:80", "81:81"]
    volumes: [./site:/site, rows:/rows]
    dns: 1.1.1.1
    cap_add: [NET_ADMIN]
    networks: [front]
  worker:
    <<: *app
    ports: ["90:90"]
    environment: {A: 1, B: 1}
    user: !override "7"
  debug:
    <<: *app
volumes: {rows: }
networks: {front: , back: }
`,
      'compose.override.yaml': yaml`services:
  web:
    command: [serve]
    environment: {B: 2, D: "yes"}
    labels: ["%{PREFIX}.tier=1"]
    ports: [{published: "80", target: 80, protocol: tcp}, "82:82"]
    volumes: [{type: bind, source: ./other, target: "%{SITE}", read_only: true}]
    dns: [8.8.8.8]
    cap_add: !reset []
    networks: {back: {aliases: [shop]}}
  worker:
    ports: !override ["91:90"]
    environment: {B: !reset null}
  debug: !reset null
`,
      '.env': 'TAG=2\nC=three\nSITE=/site\nPREFIX=com.acme\n',
    },
  },

  'COMPOSE_FILE, include and extends': {
    files: {
      '.env': 'COMPOSE_FILE=base.yml:proxy/traefik.yml\nCOMPOSE_PROFILES=mail\nLEVEL=outer\n',
      'base.yml': yaml`name: kiosk
include: [db/compose.yml]
services:
  web:
    extends: {file: lib/app.yml, service: app}
    environment: {LEVEL: "%{LEVEL}", PROJECT: "%{COMPOSE_PROJECT_NAME}"}
    dns_search: !override [b.test]
    depends_on: {migrate: {condition: service_completed_successfully}}
  migrate: {image: acme/app, command: migrate, depends_on: [db]}
  mail: {image: acme/mail, restart: always, profiles: [mail]}
  tools: {image: acme/tools, profiles: [tools]}
---
services:
  mail: {mem_limit: 64m}
`,
      'lib/app.yml': yaml`services:
  app: {image: acme/app, restart: always, env_file: app.env, dns_search: [a.test], expose: ["8000"], label_file: app.labels}
`,
      'lib/app.env': 'MODE=live\n',
      'lib/app.labels': 'team=shop\n',
      'db/compose.yml': yaml`services:
  db:
    image: postgres:%{VERSION}
    environment: [POSTGRES_PASSWORD, "LEVEL=%{LEVEL}"]
    volumes: [./rows:/var/lib/postgresql/data]
`,
      'db/.env': 'VERSION=17\nPOSTGRES_PASSWORD="it\'s 1"\nLEVEL=inner\n',
      'proxy/traefik.yml': `services:
  web:
    labels: [traefik.enable=true, "traefik.http.routers.web.rule=Host(\`shop.test\`)"]
  proxy:
    image: traefik:v3.6
    restart: always
    command: [--providers.docker, --providers.docker.exposedbydefault=false, --entrypoints.web.address=:80]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
`,
    },
  },

  'variables that a shell or Docker would misread': {
    options: ['-f', 'a.yml', '-f', 'b.yml', '--variables', 'live.env'],
    files: {
      'a.yml': yaml`services:
  web:
    image: acme/app
    restart: always
    user: "%{UID}:%{GID:-100}"
    env_file: [one.env, two.env]
    environment:
      TITLE: %{TITLE}
      KEY: %{KEY}
      HOST: %{DOCKER_HOST}
      NESTED: %{MISSING:-%{TITLE}}
      OPTION: x%{TITLE:+-on}%{MISSING:+-off}
      DASH: %{MISSING-a:-b}
      HASH: %{MISSING:-$$apr1$$x}
      FORMAT: "{{.Name}} $$HOME"
      PATTERN:
      OWN: mine
    configs: [page]
configs:
  page: {content: "<h1>%{TITLE}</h1> $$5 $(id)"}
`,
      'b.yml': 'services:\n  worker: {image: acme/app, restart: always, environment: {TITLE: ""}}\n',
      'live.env':
        'TITLE=Sun & sea # on top\r\nUID=1000\r\nDOCKER_HOST=unused\r\nKEY="a\nb $(id) `id`"\r\nPATTERN={{x}}\r\n',
      'one.env': 'PLAIN=1\nQUOTED="a b"\nLATER="0"\nTITLE\nTEMPLATE={{y}}\n',
      'two.env': 'export LATER=1\nURL=http://${PLAIN}/${OWN}\nLINES="a\nb=c"\n',
    },
  },

  'names, jobs, health checks and mounted files': {
    files: {
      'compose.yaml': `services:
  shop.web:
    image: acme/app
    restart: unless-stopped
    container_name: storefront
    entrypoint: []
    command: [sleep, "1000"]
    cpus: 0.5
    shm_size: 8m
    tmpfs: [/tmp, "/run:exec,mode=1750"]
    security_opt: ["no-new-privileges:true"]
    healthcheck: {test: [CMD, curl, -f, "http://shop.web:8000/"]}
    environment: {CACHE: "redis://172.30.0.9:6379"}
    extra_hosts: ["store:172.30.0.9", "far:192.0.2.1"]
    ports: ["127.0.0.1:9000:9000", "8000:8000"]
    volumes: ["./id:/root/.ssh/id", "./run.sh:/run.sh:ro", "./pages:/pages:z", /cache]
    configs: [{source: hook, target: /hook}]
    networks: [shop.inner]
  cache:
    image: redis:7
    networks: {shop.inner: {ipv4_address: 172.30.0.9}}
  seed: {image: "busybox:1.36", command: [echo, done], network_mode: none}
  runner:
    image: acme/runner
    restart: on-failure:3
    environment: {NETWORK: shop_default}
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
networks:
  shop.inner: {driver: bridge, ipam: {config: [{subnet: 172.30.0.0/24}]}}
configs:
  hook: {file: run.sh}
`,
      id: '-----BEGIN OPENSSH PRIVATE KEY-----\nexample\n',
      'run.sh': '#!/bin/sh\n',
    },
    modes: { id: 0o600, 'run.sh': 0o755 },
  },

  'builds, and a name without a value in an override': {
    files: {
      'compose.yaml': yaml`services:
  web:
    build: {context: web, args: {OWNER: "%{UID:-4321}", EMPTY: "", TAG: dev}}
    platform: linux/arm64
    environment: {KEY: for-development}
    env_file: [{path: local.env, required: false}, {path: raw.env, format: raw}, a.env, b.env]
  api: {image: acme/api, build: {target: run, ssh: [default]}, container_name: shop-api}
`,
      'compose.override.yaml': 'services:\n  web: {build: {args: [TAG]}, environment: [KEY]}\n',
      '.env': 'KEY=live\nTAG=2\n',
      'raw.env': 'RAW="$a"\n',
      'a.env': 'A=one\nTAG=\n',
      'b.env': 'B=$A\nA=two\nC=$A\nPROJECT=$COMPOSE_PROJECT_NAME\n',
    },
  },

  'habits of a bridge that a swarm has no cure for': {
    status: 1,
    files: {
      'compose.yaml': `services:
  resolver: {image: acme/resolver, restart: always, networks: {lan: {ipv4_address: 172.30.0.53}}}
  app: {image: acme/app, restart: always, dns: [172.30.0.53], networks: [lan]}
networks:
  lan: {ipam: {config: [{subnet: 172.30.0.0/24}]}}
`,
    },
  },
};
