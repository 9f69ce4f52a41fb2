# One service may be down briefly during maintenance; the other must stay up.
services:
  batch:
    image: alpine
    command: sleep 1000000
  web:
    image: nginx
    ports: ["80:80"]
    # Without a health check, a new task gets requests before nginx listens.
    healthcheck: {test: "curl -f http://127.0.0.1/", interval: 2s}
    deploy: {replicas: 3}
