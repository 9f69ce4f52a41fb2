# The repository has neither ADMIN_MAIL nor the secret. A plan assumes them, and the editor asks.
services:
  pages:
    image: httpd:2.4
    networks: [edge]
    environment:
      ADMIN_MAIL: ${ADMIN_MAIL}
    secrets: [wiki_password]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.wiki.rule=Host(`wiki.${DOMAIN}`)
        - traefik.http.services.wiki.loadbalancer.server.port=80

networks:
  edge:
    external: true

secrets:
  wiki_password:
    external: true
