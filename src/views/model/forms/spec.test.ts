import { describe, expect, it } from 'vitest';
import { emptyService, replaceNetworks, withNetwork } from './spec';

describe('adding a network to a service', () => {
  it("adding a network keeps a service's existing ones, also those in the deprecated Networks field", () => {
    const spec = { Name: 'web', TaskTemplate: { ForceUpdate: 1, Networks: [{ Target: 'a', Aliases: ['www'] }] } };
    expect(withNetwork(spec, 'b').TaskTemplate).toEqual({
      ForceUpdate: 1,
      Networks: [{ Target: 'a', Aliases: ['www'] }, { Target: 'b' }],
    });
    expect(withNetwork({ Name: 'web', TaskTemplate: {} }, 'b').TaskTemplate.Networks).toEqual([{ Target: 'b' }]);
    const old = withNetwork({ Name: 'web', TaskTemplate: {}, Networks: [{ Target: 'a' }] }, 'b');
    expect(old.TaskTemplate.Networks).toEqual([{ Target: 'a' }, { Target: 'b' }]);
    expect(old.Networks).toBeUndefined();
  });
});

it("only a stack's service gets an alias on a new network, and its other networks keep theirs", () => {
  const old = { Target: 'back', Aliases: ['store'] };
  const spec = { Name: 'shop_db', Labels: { 'com.docker.stack.namespace': 'shop' }, TaskTemplate: { Networks: [old] } };
  const added = { Target: 'front', Aliases: ['db'] };

  expect(withNetwork(spec, 'front').TaskTemplate.Networks).toEqual([old, added]);
  expect(replaceNetworks(spec, ['back', 'front']).TaskTemplate.Networks).toEqual([old, added]);
  expect(replaceNetworks(spec, ['front']).TaskTemplate.Networks).toEqual([added]);
  expect(replaceNetworks(emptyService('shop_db'), ['front']).TaskTemplate.Networks).toEqual([{ Target: 'front' }]);
});
