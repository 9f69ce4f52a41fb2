services:
  client: {image: alpine, command: sleep 1d}
  db: &db
    image: postgres:17
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
  direct: {<<: *db, deploy: {endpoint_mode: dnsrr}}
  probing: {<<: *db, sysctls: {net.ipv4.tcp_keepalive_time: 600}}
  web:
    image: traefik/whoami:v1.10
    ports:
      - {published: 8080, target: 80}
      - {published: 8081, target: 80, mode: host}
    deploy: {mode: global}
