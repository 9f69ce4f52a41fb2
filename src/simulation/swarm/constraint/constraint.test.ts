import { describe, expect, it } from 'vitest';
import type { ConstrainedNode } from '.';
import { constraintHolds, constraintText, failedConstraint, nodeMatches, parseConstraints } from '.';

const node: ConstrainedNode = {
  ID: 'n1',
  Role: 'worker',
  Spec: { Role: 'manager', Availability: 'active', Labels: { zone: 'East', Disk: 'ssd' } },
  Description: {
    Hostname: 'swarm-2',
    Platform: { Architecture: 'x86_64', OS: 'linux' },
    Engine: { Labels: { zone: 'engine-east' } },
  },
  Status: { State: 'ready', Addr: '10.1.2.3' },
};

function matches(...expressions: string[]): boolean {
  return nodeMatches(parseConstraints(expressions), node);
}

describe('parsing constraints', () => {
  it('SCHED-30: a constraint is split at the first ==, or else at the first !=, and trimmed', () => {
    expect(parseConstraints([' node.id  ==  a '])).toEqual([{ key: 'node.id', operator: '==', value: 'a' }]);
    expect(parseConstraints(['node.id!=a'])).toEqual([{ key: 'node.id', operator: '!=', value: 'a' }]);
    expect(() => parseConstraints(['node.id!=a==b'])).toThrow("key 'node.id!=a' is invalid");
    expect(() => parseConstraints(['node.id==a==b'])).toThrow("value 'a==b' is invalid");
  });

  it("SCHED-30: a constraint's key has at least two characters and starts with a letter or underscore", () => {
    for (const key of ['ab', '_1', 'Node.Labels.a-b_c']) expect(parseConstraints([`${key}==x`])[0]!.key).toBe(key);
    for (const key of ['a', '', '1a', '-a', 'a b', 'a$']) {
      expect(() => parseConstraints([`${key}==x`])).toThrow(`key '${key}' is invalid`);
    }
  });

  it("SCHED-30: a constraint's value can't be empty or contain characters such as @, & or quotes", () => {
    const value = 'aZ0:-_ .*()?+[]\\^$|/';
    expect(parseConstraints([`node.id==${value}`])[0]!.value).toBe(value);
    for (const bad of ['a@b', 'a,b', "a'b", 'a"b', 'a&b', '']) {
      expect(() => parseConstraints([`node.id==${bad}`])).toThrow(`value '${bad}' is invalid`);
    }
    expect(() => parseConstraints(['node.id== =x'])).toThrow("value '=x' is invalid");
  });

  it('SCHED-31: a constraint without == or != is refused', () => {
    for (const bad of ['node.id', 'node.id=x', 'node.id<x', '']) {
      expect(() => parseConstraints([bad])).toThrow(/^constraint expected one operator from ==, !=$/);
    }
  });
});

describe('matching constraints', () => {
  it('SCHED-32: a constraint compares the whole value, ignores case, and has no wildcards', () => {
    expect(matches('node.hostname==SWARM-2')).toBe(true);
    expect(matches('node.hostname==swarm*')).toBe(false);
    expect(matches('node.hostname==swarm')).toBe(false);
    expect(matches('node.hostname!=swarm*')).toBe(true);
  });

  it('SCHED-32: a node must satisfy all constraints, so repeated != excludes each of the values', () => {
    expect(matches('node.id==n1', 'node.labels.zone==east')).toBe(true);
    expect(matches('node.id==n1', 'node.labels.zone==west')).toBe(false);
    expect(matches('node.id!=n2', 'node.id!=n3')).toBe(true);
    expect(matches('node.id!=n2', 'node.id!=n1')).toBe(false);
    expect(matches()).toBe(true);
  });

  it("SCHED-33: constraints use the node's actual role and raw architecture; only label names are case-sensitive", () => {
    expect(matches('node.role==worker')).toBe(true);
    expect(matches('node.role==manager')).toBe(false);
    expect(matches('NODE.Platform.ARCH==x86_64')).toBe(true);
    expect(matches('node.platform.arch==amd64')).toBe(false);
    expect(matches('node.platform.os==linux')).toBe(true);
    expect(matches('Node.Labels.zone==east')).toBe(true);
    expect(matches('node.labels.Zone==east')).toBe(false);
    expect(matches('node.labels.Disk==SSD')).toBe(true);
  });

  it('SCHED-33: a constraint treats a missing label or attribute as the empty string', () => {
    expect(matches('node.labels.none!=x')).toBe(true);
    expect(matches('node.labels.none==x')).toBe(false);
    expect(matches('node.labels.constructor!=x')).toBe(true);
    const bare = { ...node, Description: {} };
    expect(nodeMatches(parseConstraints(['node.hostname!=x', 'node.platform.os!=x']), bare)).toBe(true);
  });

  it('SCHED-34: a constraint with an unknown key matches no node, with either == or !=', () => {
    for (const key of ['node.name', 'node.labels.', 'engine.version', 'labels.zone']) {
      expect(matches(`${key}==x`)).toBe(false);
      expect(matches(`${key}!=x`)).toBe(false);
    }
  });

  it('SCHED-35: a node.ip constraint accepts an address or a subnet', () => {
    expect(matches('node.ip==10.1.2.3')).toBe(true);
    expect(matches('node.ip==::ffff:10.1.2.3')).toBe(true);
    expect(matches('node.ip!=10.1.2.3')).toBe(false);
    for (const other of ['10.1.2.4', '::1', 'fd00::a01:203']) {
      expect(matches(`node.ip==${other}`)).toBe(false);
      expect(matches(`node.ip!=${other}`)).toBe(true);
    }
    expect(matches('node.ip==10.1.0.0/16')).toBe(true);
    expect(matches('node.ip==10.1.2.99/24')).toBe(true);
    expect(matches('node.ip==10.2.0.0/16')).toBe(false);
    expect(matches('node.ip!=10.2.0.0/16')).toBe(true);
    expect(matches('node.ip==10.1.2.3/32')).toBe(true);
    expect(matches('node.ip==10.1.2.2/32')).toBe(false);
    expect(matches('node.ip==::ffff:10.1.0.0/112')).toBe(true);
    expect(matches('node.ip==::ffff:10.2.0.0/112')).toBe(false);
    for (const odd of ['10.1.2', 'x', '10.1.0.0/33', '10.1.0.0/x', 'fd00::/129']) {
      expect(matches(`node.ip==${odd}`)).toBe(false);
      expect(matches(`node.ip!=${odd}`)).toBe(false);
    }
    const six = { ...node, Status: { State: 'ready', Addr: 'fd00::0:1' } } as const;
    expect(nodeMatches(parseConstraints(['node.ip==fd00::1', 'node.ip==fd00::/8', 'node.ip!=10.0.0.0/8']), six)).toBe(
      true,
    );
    const one = (expression: string): boolean => nodeMatches(parseConstraints([expression]), six);
    expect(one('node.ip==fd00::2')).toBe(false);
    expect(one('node.ip==fd00::1/128')).toBe(true);
    expect(one('node.ip==fd00::2/128')).toBe(false);
  });

  it('SCHED-35: a node without an address fails node.ip== and satisfies node.ip!=', () => {
    const nowhere = { ...node, Status: { State: 'ready' } } as const;
    expect(constraintHolds({ key: 'node.ip', operator: '==', value: '10.1.2.3' }, nowhere)).toBe(false);
    expect(constraintHolds({ key: 'node.ip', operator: '!=', value: '10.1.2.3' }, nowhere)).toBe(true);
    expect(constraintHolds({ key: 'node.ip', operator: '!=', value: '10.0.0.0/8' }, nowhere)).toBe(true);
  });

  it('SCHED-36: node labels and engine labels do not substitute for each other', () => {
    expect(matches('engine.labels.zone==engine-east')).toBe(true);
    expect(matches('engine.labels.zone==east')).toBe(false);
    expect(matches('engine.labels.Disk==ssd')).toBe(false);
  });

  it("failedConstraint returns the constraint that failed and the node's actual value", () => {
    const failed = failedConstraint(parseConstraints(['node.id==n1', 'node.labels.zone == west']), node)!;
    expect(constraintText(failed.constraint)).toBe('node.labels.zone==west');
    expect(failed.value).toBe('East');
    expect(failedConstraint(parseConstraints(['node.name==x']), node)!.value).toBeUndefined();
    expect(failedConstraint(parseConstraints(['node.id==n1']), node)).toBeUndefined();
  });
});
