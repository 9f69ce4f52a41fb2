# A site whose updates lose no request, and whose bad release fails its trial. Run these commands in this folder:
#
#   swarmscope serve --host unix://$PWD/shop.sock --images releases.yml &
#   swarmscope deploy --host unix://$PWD/shop.sock --yes --stack shop shop.yml
#   TAG=2 swarmscope deploy --host unix://$PWD/shop.sock --yes --stack shop shop.yml
services:
  proxy:
    image: traefik:v3.6.2
    command: [--providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role==manager]}}
  web:
    image: acme/web:${TAG:-1}
    healthcheck:
      test: nc -w 1 127.0.0.1 80 </dev/null || bash -c "</dev/tcp/127.0.0.1/80"
      interval: 5s
      start_period: 2m
    # An old task ignores this signal, and so serves until Traefik has noticed the new one.
    stop_signal: SIGCONT
    stop_grace_period: 20s
    deploy:
      update_config: {order: start-first}
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: PathPrefix(`/`)
        traefik.http.services.web.loadbalancer.server.port: "80"
