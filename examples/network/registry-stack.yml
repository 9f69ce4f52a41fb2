services:
  registry:
    image: registry:2
    ports: ["5000:5000"]
    environment:
      REGISTRY_AUTH: htpasswd
      REGISTRY_AUTH_HTPASSWD_REALM: private
      REGISTRY_AUTH_HTPASSWD_PATH: /users
    configs: [users]
  web:
    image: 127.0.0.1:5000/web:1
    ports: ["8080:80"]
    deploy: {replicas: "${REPLICAS:-0}"}
configs:
  users: {file: users.htpasswd}
