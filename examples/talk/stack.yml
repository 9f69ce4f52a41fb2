# A web app, its database and a proxy.
# Ask the DNS from util, on any node.
services:
  go-demo-db:
    image: mongo
    networks:
      - go-demo
    deploy:
      resources:
        reservations:
          memory: 100M

  go-demo:
    image: vfarcic/go-demo
    environment:
      DB: go-demo-db:27017
    networks:
      - go-demo
      - proxy
    deploy:
      replicas: 5
      update_config:
        delay: 5s
      resources:
        reservations:
          memory: 50M

  util:
    image: alpine
    command: sleep 1000000000
    networks:
      - go-demo
      - proxy
    deploy:
      mode: global

  consul:
    image: progrium/consul
    command: -server -bootstrap
    networks:
      - proxy
    ports:
      - 8500:8500

  proxy:
    image: vfarcic/docker-flow-proxy
    environment:
      MODE: swarm
      CONSUL_ADDRESS: consul:8500
      DFP_SERVICE_SERVICE_NAME: go-demo
      DFP_SERVICE_SERVICE_PATH: /demo
      DFP_SERVICE_PORT: 8080
    networks:
      - proxy
    ports:
      - 80:80
      - 443:443
      - 8080:8080
    deploy:
      replicas: 3

networks:
  go-demo:
    driver: overlay
  proxy:
    driver: overlay

# The database of this demo may start empty.
# swarmscope-ignore no-volume
