import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { english } from '../../formats/message';
import { problemsOnCopy } from '../../rules/testing/change-facts';
import { revertedChange } from '../../rules/updates/reverted-change';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { compareStack } from '../../stack/compare/compare-stack';
import { imageLabel } from '../../stack/convert/namespace';
import { wantedSpec } from '../../stack/convert/wanted-spec';
import type { PlanOptions } from '../report/testing/planned';
import { planStack } from '../report/testing/planned';
import { planWith } from '../report/testing/plans';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';
import type { Plan } from './plan';

const optionsOf = (web: object) => stackOptions({ web: { image: 'acme/web:1', ...web } });

function specOf(web: object, deployedImage?: string) {
  const spec = wantedSpec('web', optionsOf(web).loaded.config, 'shop');
  return deployedImage ? { ...spec, Labels: { ...spec.Labels, [imageLabel]: deployedImage } } : spec;
}

const byHand = (spec: Service['Spec']) => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, Resources: { Limits: {} } },
});

/** Returns what the deployment of `files` would revert. A change by hand leaves the label of the deployed image. */
function reverted(previous: object | undefined, running: object, files: object, deployedImage?: string): string {
  const service = {
    ID: 'a',
    Spec: byHand(specOf(running, deployedImage)),
    PreviousSpec: previous && specOf(previous),
  } as Service;
  const cluster = { services: [service] };
  const options = optionsOf(files);
  const fields = compareStack(cluster, options.loaded.config, 'shop')[0]?.fields ?? [];

  const plan = planWith({ services: [{ service: 'shop_web', change: 'replace', fields }] });
  return revertedChanges(plan, cluster, options)
    .map(({ message }) => english(message))
    .join();
}

const user = (name: string) => ({ user: name });
const variable = (value: string) => ({ environment: { MODE: value } });
const constraint = (node: string) => ({ deploy: { placement: { constraints: [`node.hostname==${node}`] } } });

it('is sure about an image that someone set by hand, and names it once', () => {
  expect(reverted({}, { image: 'acme/web:fix' }, {}, 'acme/web:1')).toBe(
    'The deployment reverts a change that someone made to shop_web by hand: shop_web image: acme/web:fix → acme/web:1',
  );
});

it.each<[string, object, object, object]>([
  ['user: root → app', user('app'), user('root'), user('app')],
  ['user: root → app', user('app'), user('root'), { ...user('app'), hostname: 'app' }],
  ['loses the setting ports: 81:81', { ports: ['80:80'] }, { ports: ['81:81'] }, {}],
  ['MODE', variable('a'), variable('b'), variable('a')],
  ['node.hostname==b', constraint('a'), constraint('b'), {}],
])('suspects the latest update if the files undo it: %s', (text, previous, running, files) => {
  const message = reverted(previous, running, files);
  expect(message).toContain('which someone may have made by hand');
  expect(message).toContain(text);
  expect(message).not.toContain('hostname:');
});

it.each<[string, object | undefined, object, object]>([
  ['a new image', {}, {}, { image: 'acme/web:2' }],
  ['a new value for a variable that both versions have', variable('a'), variable('b'), variable('c')],
  ['a third value', user('app'), user('root'), user('other')],
  ['the removal of a variable that both versions have', variable('a'), variable('b'), {}],
  ['a service that was never updated', undefined, user('root'), user('app')],
  ['the return from a deployment', user('app'), { ...user('root'), image: 'acme/web:2' }, user('app')],
])('suspects nothing in %s', (_, previous, running, files) => {
  expect(reverted(previous, running, files)).toBe('');
});

it('gives the values of three fields, and only the names of the others', () => {
  const environment = { A: '1', B: '2', C: '3', D: '4' };
  expect(reverted({}, { environment }, {})).toMatch(/loses the variable C=\S+; environment\.D$/);
});

const cache = { image: 'memcached' };
const web = { image: 'acme/web:1', user: '1000' };

it.each([
  ['a deployment of the whole stack', 0, { web: { ...web, user: '0' }, cache }],
  ['an update of one service alone', 1, { web: { ...web, user: '0' } }],
  ['scaling', 1, { web: { ...web, deploy: { replicas: 2 } }, cache }],
])('the return from %s gets %i warnings', async (_, count, latest) => {
  const files = { web: { ...web, deploy: { replicas: 1 } }, cache };
  const { warnings } = await planStack({ ...stackOptions(files), cluster: await swarmAfter(files, latest) });

  const warning = { code: 'reverted-change', fix: expect.stringContaining('write it into the stack file') };
  expect(warnings).toMatchObject(Array(count).fill(warning));
});

it("suspects nothing if Docker would refuse the files, so that the earlier version can't be compared", () => {
  const service = { ID: 'a', Spec: byHand(specOf(user('root'))), PreviousSpec: specOf(user('app')) } as Service;
  const cluster = { services: [service] };
  const fields = compareStack(cluster, optionsOf(user('app')).loaded.config, 'shop')[0]?.fields ?? [];
  const plan = planWith({ services: [{ service: 'shop_web', change: 'replace', fields }] });

  expect(revertedChanges(plan, cluster, optionsOf(user('app')))).toHaveLength(1);
  expect(revertedChanges(plan, cluster, optionsOf({ ...user('app'), networks: ['undeclared'] }))).toEqual([]);
});

function revertedChanges({ services }: Plan, givenCluster: ClusterView, options: PlanOptions) {
  return problemsOnCopy({ ...options, givenCluster, edits: services, isTried: true, services: [] }, revertedChange);
}
