services:
  site:
    image: nginx:1.27
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.blog.rule=Host(`blog.${DOMAIN}`)
        - traefik.http.services.blog.loadbalancer.server.port=80

networks:
  edge:
    external: true
