import { expect, it } from 'vitest';
import { commandFor, joinNetwork } from './action-commands';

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
  const odd = { type: 'service', id: 'x', name: 'a; rm -r ~\x1b[201~\r' } as const;
  const { text } = joinNetwork(odd, { type: 'network', id: 'n', name: '$(reboot)' });
  expect(text).toBe("docker service update --network-add \\$\\(reboot\\) $'a; rm -r ~\\E[201~\\r'");
});
