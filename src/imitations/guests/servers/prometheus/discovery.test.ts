import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

it("Prometheus discovers nodes, services and tasks through the engine's socket, but only as root", async () => {
  const { out } = await run(
    `docker config create settings - > /dev/null <<'END'
scrape_configs:
  - job_name: nodes
    dockerswarm_sd_configs: [{ host: 'unix:///var/run/docker.sock', role: nodes, port: 9323 }]
    relabel_configs: [{ source_labels: [__meta_dockerswarm_node_hostname], target_label: instance }]
  - job_name: services
    dockerswarm_sd_configs: [{ host: 'unix:///var/run/docker.sock', role: services }]
    relabel_configs:
      - { source_labels: [__meta_dockerswarm_service_name, __meta_dockerswarm_network_name], regex: exporter;net, action: keep }
      - { target_label: instance, replacement: balanced }
  - job_name: tasks
    dockerswarm_sd_configs: [{ host: 'unix:///var/run/docker.sock', role: tasks, port: 9100 }]
    relabel_configs:
      - { source_labels: [__meta_dockerswarm_service_label_metrics_job], regex: .+, action: keep }
      - { source_labels: [__meta_dockerswarm_node_hostname], target_label: instance }
END
    docker network create -d overlay net > /dev/null
    docker service create -q --name exporter --mode global --network net -l metrics-job=x prom/node-exporter > /dev/null
    for user in root nobody; do
      docker service create -q --name $user --user $user --constraint node.role==manager --network net -p 9090:9090 \\
        --config source=settings,target=/etc/prometheus/prometheus.yml --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock prom/prometheus > /dev/null
      curl -s localhost:9090/api/v1/targets | jq -r '.data.activeTargets[].labels | .job + " " + .instance'; docker service rm $user > /dev/null; sleep 12
    done`,
  );
  const nodes = ['swarm-1', 'swarm-2', 'swarm-3'];
  expect(out.trim().split('\n').sort()).toEqual([
    ...nodes.map((name) => `nodes ${name}`),
    'services balanced',
    ...nodes.map((name) => `tasks ${name}`),
  ]);
});

it('Prometheus reports the CPU load of nodes and services, and rejects metrics that its exporters lack', async () => {
  const { out } = await run(
    `echo "scrape_configs: [{job_name: all, static_configs: [{targets: ['node:9100', 'cadvisor:8080']}]}]" | docker config create settings - > /dev/null
    docker network create -d overlay net > /dev/null
    create() { docker service create -q --network net --constraint node.role==manager --name "$@" > /dev/null; }
    ask() { curl -s localhost:9090/api/v1/query --data-urlencode "query=$1" | jq -r '.error // (.data.result[].value[1] | tonumber | round)'; }
    create node prom/node-exporter; create cadvisor --mount type=bind,src=/var/run,dst=/var/run gcr.io/cadvisor/cadvisor
    create prometheus -p 9090:9090 --config source=settings,target=/etc/prometheus/prometheus.yml prom/prometheus
    node='100 - avg by (instance) (rate(node_cpu_seconds_total{mode="idle"}[1m])) * 100'
    service='sum(rate(container_cpu_usage_seconds_total{container_label_com_docker_swarm_service_name="busy"}[1m])) * 100'
    sleep 70; ask "$node"; ask "$service"
    create busy --replicas 2 --limit-cpu 0.5 alpine md5sum /dev/zero; sleep 70; ask "$node"; ask "$service"
    ask 'count(container_last_seen)'; ask node_network_up`,
  );
  expect(out).toBe("2\n51\n100\n5\nthe simulated exporters don't have node_network_up\n");
});
