# A small shop: a web server, an API behind it, and a database that only the API reaches.
services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    # Without a health check, a new task gets requests before nginx listens.
    healthcheck: {test: "curl -f http://127.0.0.1/", interval: 2s}
    networks: [front]
    deploy:
      replicas: 3
      update_config: {parallelism: 1, delay: 5s, order: start-first}
  api:
    image: vfarcic/go-demo
    environment: {DB: db}
    networks: [front, back]
    deploy: {replicas: 2}
  db:
    image: mongo
    networks: [back]
    volumes: [data:/data/db]
networks: {front: {}, back: {}}
volumes: {data: {}}
