# Overrides stack.yml.
services:
  web:
    deploy:
      replicas: 3
