services:
  edge:
    image: traefik:v3.6.2
    command: [--providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
    ports: [{published: 80, target: 80, mode: host}]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    deploy: {placement: {constraints: [node.role==manager]}}
  web:
    image: traefik/whoami:v1.10
    networks: [default, back]
    deploy:
      replicas: 3
      update_config: {order: start-first}
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: PathPrefix(`/`)
        traefik.http.services.web.loadbalancer.server.port: "80"
        traefik.swarm.network: ${NETWORK-app_default}
        traefik.swarm.lbswarm: ${VIRTUAL_IP:-false}
networks:
  back: {}
