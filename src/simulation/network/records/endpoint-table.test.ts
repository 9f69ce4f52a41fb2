import { describe, expect, it } from 'vitest';
import { FirewallMarks } from '../loadbalancer/firewall-marks';
import type { EndpointRecord } from './endpoint-record';
import { EndpointTable } from './endpoint-table';

const record: EndpointRecord = {
  name: 'web.1.abc',
  containerID: 'c1',
  endpointIP: '10.0.1.3',
  taskAliases: [],
  serviceDisabled: false,
  serviceName: 'web',
  serviceID: 'web-id',
  virtualIP: '10.0.1.2',
  aliases: [],
  ingressPorts: [],
};
const spread = { lamport: 1, members: 1, era: 0 };

const named = (id: string) => ({ id, name: id });

describe("a network's endpoint table", () => {
  it("DISC-86: the endpoint table doesn't pile up dropped entries while its name index is unused", () => {
    const table = new EndpointTable();
    const lasting = table.write('lasting', 0, record, 0, spread);
    for (let index = 1; index <= 1_000; index++) {
      const entry = table.write(`e${index}`, 0, record, index, spread);
      table.write(`e${index}`, 0, undefined, index, spread);
      table.unindex(entry);
      table.drop(entry);
    }
    expect(table.waiting).toBeLessThan(200);
    expect([...table.index.services('web')].flatMap(({ entries }) => [...entries])).toEqual([lasting]);
  });

  it('DISC-70: firewall marks created at the same instant are numbered in order of network name', () => {
    const marks = new FirewallMarks();
    for (const id of ['b', 'a']) {
      const table = new EndpointTable();
      marks.join(named(id), table, 0);
      table.write('web', 0, { ...record, serviceID: 'web' }, 1, spread);
    }
    expect(['a', 'b'].map((id) => marks.markOf(id, 'web'))).toEqual([256, 257]);
  });

  it("DISC-70: the endpoint table forgets removed services, but their firewall marks aren't reused", () => {
    const table = new EndpointTable();
    const [early, looking] = [new FirewallMarks(), new FirewallMarks()];
    early.join(named('net'), table, 0);
    looking.join(named('net'), table, 0);
    const open = (serviceID: string, at: number) => table.write(serviceID, 0, { ...record, serviceID }, at, spread);
    open('first', 1);
    const services = 5_000;
    for (let index = 1; index <= services; index++) {
      open(`s${index}`, index);
      if (index % 100 === 0) expect(looking.markOf('net', `s${index}`)).toBe(256 + index);
      table.write(`s${index}`, 0, undefined, index, spread);
    }
    open('last', services + 1);
    const late = new FirewallMarks();
    late.join(named('net'), table, services + 2);
    for (const marks of [early, looking]) {
      expect([marks.markOf('net', 'first'), marks.markOf('net', 'last')]).toEqual([256, 256 + services + 1]);
    }
    expect([late.markOf('net', 'first'), late.markOf('net', 'last')]).toEqual([256, 257]);
    expect(table.detach(late).length).toBeLessThan(300);
  });

  it("DISC-70: a node's firewall marks don't depend on when they are read, as it joins and leaves networks", () => {
    const tables = Array.from({ length: 10 }, () => new EndpointTable());
    const [looking, other] = [new FirewallMarks(), new FirewallMarks()];
    for (let at = 1; at <= 2_000; at++) {
      const network = (at * 7) % 10;
      const table = tables[network]!;
      const serviceID = `s${at % 13}`;
      table.write(serviceID, 0, at % 3 === 0 ? undefined : { ...record, serviceID }, at, spread);
      const moved = (at * 3) % 10;
      for (const marks of [looking, other]) {
        if (at % 4 === 0) marks.leave(`${moved}`);
        else if (at % 4 === 1) marks.join(named(`${moved}`), tables[moved]!, at + 0.5);
      }
      looking.markOf(`${network}`, serviceID);
    }
    const all = (marks: FirewallMarks) =>
      tables.flatMap((_, network) => Array.from({ length: 13 }, (_, id) => marks.markOf(`${network}`, `s${id}`)));
    expect(all(other)).toEqual(all(looking));
    expect(Math.max(...all(other))).toBeGreaterThan(500);
  });
});
