import { expect, it } from 'vitest';
import { commandFor, joinNetworks } from './action-commands';

it("on the website, a button maps to the equivalent docker command, on the container's node", () => {
  const task = { type: 'task', id: 'abc', name: 'web.1', containerID: '0123456789abcdef', node: 'swarm-2' } as const;
  expect(commandFor('openShell', task)).toEqual({
    text: 'docker exec -it 0123456789ab sh',
    enter: true,
    node: 'swarm-2',
  });
  expect(commandFor('showLogs', task)).toEqual({ text: 'docker service logs abc', enter: true });
  expect(commandFor('scaleService', { type: 'service', id: 's', name: 'web' })?.enter).toBe(false);
  expect(commandFor('toString', task)).toBeUndefined();
});

it("the website quotes names from a shared swarm, so that they can't inject shell commands", () => {
  const odd = 'a; rm -r ~\x1b[201~\r';
  const { text } = joinNetworks([{ kind: 'network', service: odd, network: '$(reboot)' }], []);
  expect(text).toBe("docker service update --network-add \\$\\(reboot\\) $'a; rm -r ~\\E[201~\\r'");
});

it("the website connects a stack's service with its short name as an alias", () => {
  const Spec = { Name: 'shop_db', Labels: { 'com.docker.stack.namespace': 'shop' }, TaskTemplate: {} };
  expect(joinNetworks([{ kind: 'network', service: 'shop_db', network: 'back', isNew: true }], [{ Spec }]).text).toBe(
    'docker network create --driver overlay back && docker service update --network-add name=back,alias=db shop_db',
  );
});
