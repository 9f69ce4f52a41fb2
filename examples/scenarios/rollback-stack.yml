# The swarm rolls back a failed update automatically.
services:
  web:
    image: nginx:1.27
    ports: ["8090:80"]
    deploy:
      replicas: 4
      update_config: {parallelism: 1, monitor: 10s, failure_action: rollback, order: start-first}
