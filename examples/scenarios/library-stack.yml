# A library's website. Only the catalogue is on both networks, so the public page can't reach the database.
services:
  web:
    image: nginx:1.27
    ports: ["5000:80"]
    networks: [public]
    deploy: {replicas: 2}
  catalogue:
    image: traefik/whoami
    networks: [public, private]
    deploy: {replicas: 2}
  books:
    image: redis:7
    networks: [private]
    volumes: [books:/data]
    deploy:
      placement: {constraints: [node.hostname == swarm-1]}
networks:
  public: {}
  private: {internal: true}
volumes:
  books: {}
