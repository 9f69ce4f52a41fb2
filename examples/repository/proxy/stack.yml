# Traefik takes all requests on port 80. This stack creates the network "edge", so it is deployed first.
services:
  traefik:
    image: traefik:v3.6
    command:
      - --providers.swarm
      - --providers.swarm.network=edge
      - --providers.swarm.exposedbydefault=false
      - --entrypoints.web.address=:80
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    networks: [edge]
    deploy:
      placement:
        constraints: [node.role==manager]

networks:
  edge:
    name: edge
    driver: overlay
