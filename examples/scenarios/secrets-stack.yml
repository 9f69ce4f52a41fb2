# Mounts a password from a secret, and a web page from a config.
services:
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db-password}
    secrets: [db-password]
  web:
    image: nginx
    ports: ["80:80"]
    configs: [{source: page, target: /usr/share/nginx/html/index.html}]
    deploy: {replicas: 2}
secrets: {db-password: {file: ./secrets/db-password.txt}}
configs: {page: {file: ./secrets/page.html}}
