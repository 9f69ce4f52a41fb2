import type { Cause } from '../cause';

export const ignoredKey: Cause = {
  code: 'ignored-key',
  errorTexts: [/Ignoring (?:unsupported|deprecated) options/i],
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'docker stack deploy ignores this key',
    what: 'Docker deploys the stack without the ignored key. This is often harmless. If the key gave the container privileges or devices, the container lacks them now. Without its `network_mode`, a container’s traffic bypasses the VPN of another container.',
    rule: 'Docker ignores `build`, `cgroup_parent`, `cgroupns_mode`, `container_name`, `depends_on`, `devices`, `domainname`, `expose`, `external_links`, `ipc`, `links`, `mac_address`, `network_mode`, `oom_score_adj`, `pid`, `privileged`, `security_opt`, `shm_size` and `userns_mode`. Of the values of `restart`, only `on-failure` has an effect, although Docker says that it ignores all of them.',
    fix: 'Use the features of a swarm: `deploy.restart_policy` for restarts, `cap_add` for capabilities, and a `tmpfs` mount at `/dev/shm` for shared memory. Instead of a start order, use a health check and let the application retry its connections.',
  },
};
