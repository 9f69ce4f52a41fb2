// Deploys a stack from the command line with its real password, and then from the editor with the password variable
// unset.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { connect } from '../ui/real-engine.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };

const password = 'Zq7xKv9wLm3p';
const stack = (value) => `services:
  api:
    image: acme/web:1
    environment:
      DB_PASSWORD: ${value}
      LEVEL: \${LEVEL:-info}
      DB_HOST: db
    deploy: {endpoint_mode: dnsrr}
  db:
    image: acme/db:1
    deploy: {endpoint_mode: dnsrr}
`;

export default async function test(swarm, step, workbench) {
  const write = (name, text) => fs.writeFileSync(path.join(workbench.folder, name), text);
  const variables = () =>
    swarm.docker('service', 'inspect', 'shop_api', '-f', '{{.Spec.TaskTemplate.ContainerSpec.Env}}');
  const page = (text) =>
    workbench.until(async () => {
      const frame = await workbench.webview('.verdict');
      return text.test(await frame.locator('main').textContent()) && frame;
    }, `the plan to say ${text}`);
  write('production.yml', stack(`\${DB_PASSWORD:-changeme}`));
  write('prod.env', `DB_PASSWORD=${password}\n`);
  await swarm.deploy('shop', stack(password));

  await step(
    "Deploy on a stack's row offers the stack's file first, and asks before a default replaces a running value",
    async () => {
      await workbench.openContainer('Swarmscope');
      await connect(workbench, swarm.nodes[0].socket);
      await workbench.rowAction('Services', /^shop/, 'Deploy');
      assert.match((await workbench.choices('Choose the file of the stack shop'))[0], /^production\.yml/);
      await workbench.shot('own-file');
      await workbench.press('Enter');
      const text = await workbench.dialogText('The variable DB_PASSWORD isn’t set');
      assert.match(
        text,
        /default overwrites the current value in the running stack: shop_api environment\.DB_PASSWORD/,
      );
      assert.doesNotMatch(text, new RegExp(`LEVEL|${password}`));
      await workbench.shot('default');
      await workbench.dialog('DB_PASSWORD', 'Cancel');
      assert.match(await variables(), new RegExp(password));
    },
  );

  await step(
    'the plan warns that defaults would replace running values, and is outdated once the variables change',
    async () => {
      await workbench.openFile('production.yml');
      await workbench.until(async () => (await workbench.lenses()).some((lens) => /Plan/.test(lens)), 'the lenses');
      await workbench.lens('Plan');
      await workbench.answer('Name of the stack', 'shop');
      await page(/their defaults would overwrite values/);
      await workbench.shot('plan');
      await workbench.lens(/^Variables/);
      await workbench.pick('Variables to use for the file production.yml', /prod\.env/);
      const outdated = await page(/This plan is outdated\. The variables have changed\./);
      await workbench.shot('outdated');
      await outdated.locator('a', { hasText: 'Plan Again' }).click();
      await page(/^(?![\s\S]*(outdated|defaults))/);
    },
  );

  await step('deploying with the variable set keeps the password, and marks the plan as outdated', async () => {
    await (await page(/Deploy/)).locator('a', { hasText: 'Deploy' }).click();
    await workbench.dialog('Deploy the stack shop?', 'Deploy');
    await page(/This plan is outdated\. The swarm has changed\./);
    assert.match(await variables(), new RegExp(password));
  });

  await step(
    'editing the stack file marks the plan as outdated, and a broken connection links to the DNS panel',
    async () => {
      write('production.yml', `${stack(`\${DB_PASSWORD}`)}    networks: [back]\nnetworks: {back: {}}\n`);
      const outdated = await page(/production\.yml has changed/);
      await workbench.themeOfShots('light');
      await workbench.shot('outdated-light');
      await outdated.locator('a', { hasText: 'Plan Again' }).click();
      // The last step's deployment may still be changing the swarm, which makes the new plan outdated at once.
      const broken = await workbench.until(async () => {
        const frame = await page(/a connection would fail/);
        await new Promise((resolve) => setTimeout(resolve, 3_000));
        if (!/outdated/.test(await frame.locator('main').textContent())) return frame;
        await frame.locator('a', { hasText: 'Plan Again' }).click();
        return undefined;
      }, 'a plan that stays current');
      await workbench.shot('connections-light');
      await broken.getByText('Ask DNS').first().click();
      await broken.getByText('After this deployment, db doesn’t resolve').first().waitFor();
      await broken.getByText('Compare with the running swarm').first().click();
      await workbench.until(
        async () => (await (await workbench.webview('#name')).locator('#name').inputValue()) === 'db',
        'the question in the DNS panel',
      );
      await workbench.themeOfShots('dark');
      await workbench.shot('dns');
    },
  );
}
