services:
  web:
    image: nginx:1.27
    environment:
      CACHE_URL: redis://cache:6379
    networks: [edge, default]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.shop.rule=Host(`shop.${DOMAIN}`)
        - traefik.http.services.shop.loadbalancer.server.port=80
  cache:
    image: redis:7.4

networks:
  edge:
    external: true
