const service = (index: number, count: number): string => `  service-${index}:
    image: example/app-${index}:1.${index % 50}
    command: ["serve", "--port", "8080"]
    environment:
      LOG_LEVEL: info
      DATABASE_URL: postgres://service-${(index * 7) % count}:5432/app
      UPSTREAM: http://service-${(index + 1) % count}:8080/api
      REGION: eu-1
      WORKERS: "4"
    networks:
      - back
      - front
    ports:
      - "${10_000 + index}:8080"
    volumes:
      - data:/data
    healthcheck:
      test: ["CMD", "curl", "-f", "http://localhost:8080/health"]
      interval: 30s
      timeout: 5s
      retries: 3
    deploy:
      replicas: 3
      labels:
        - "traefik.enable=true"
        - "traefik.http.routers.app-${index}.rule=Host(\`app-${index}.example.com\`)"
      placement:
        constraints:
          - node.role == worker
      resources:
        limits:
          cpus: "0.5"
          memory: 256M
      update_config:
        parallelism: 1
        order: start-first
      restart_policy:
        condition: on-failure
`;

/** Generates a stack file with `count` services of 39 lines each. */
export function largeStack(count: number): string {
  const services = Array.from({ length: count }, (_, index) => service(index, count));
  return `version: "3.8"\nservices:\n${services.join('')}networks:\n  back: {}\n  front: {}\nvolumes:\n  data: {}\n`;
}

/**
 * Generates a stack file with two connections per service. Ten services share a network: a cache, and nine applications
 * that refer to the cache and a neighbour. Two of them publish a port, counted from `firstPort`, unless that is 0.
 */
export function connectedStack(count: number, firstPort = 10_000): string {
  const services = Array.from({ length: count }, (_, index) => {
    const [group, place] = [Math.floor(index / 10), index % 10];
    const networks = [`net-${group}`];
    if (place === 0) return [`cache-${group}`, { image: 'redis:7', networks }];
    const environment = { CACHE_URL: `redis://cache-${group}`, API_URL: `http://app-${group}-${(place % 9) + 1}/` };
    const image = place % 3 === 0 ? 'traefik/whoami' : `example/app-${place}:1`;
    const ports = firstPort > 0 && (place === 1 || place === 3) ? [`${firstPort + index}:80`] : [];
    return [`app-${group}-${place}`, { image, environment, networks, ports }];
  });
  const networks = Array.from({ length: Math.ceil(count / 10) }, (_, group) => [`net-${group}`, {}]);
  return JSON.stringify({ services: Object.fromEntries(services), networks: Object.fromEntries(networks) }, null, 1);
}
