// Checks the extension in Chinese: command palette, views, wizards, notifications and DNS panel. VS Code itself stays
// in English.
import assert from 'node:assert/strict';

export const options = { theme: 'dark', locale: 'zh-cn', settings: { 'swarmscope.speed': 10 } };

export default async function walk(workbench, step) {
  await step('the views and welcome texts are in Chinese', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('节点', 'swarm-1');
    assert.match((await workbench.rowTexts('节点'))[0], /领导者/);
    assert.match(await workbench.welcome('服务'), /还没有服务[\s\S]*创建服务/);
    await workbench.row('网络', 'ingress');
    await workbench.shot('empty');
  });

  await step('every Swarmscope command in the palette has a Chinese title', async () => {
    const titles = (await workbench.commands('Swarmscope:')).filter((title) => title.startsWith('Swarmscope: '));
    assert.ok(titles.length >= 8, titles.join(', '));
    assert.deepEqual(
      titles.filter((title) => !/[\u4e00-\u9fff]/.test(title)),
      [],
    );
    await workbench.press('F1');
    await workbench.quickInput.fill('>Swarmscope:');
    await workbench.shot('palette');
    await workbench.press('Escape');
  });

  await step('the Create Network and Create Service wizards are in Chinese', async () => {
    await workbench.runCommand('Swarmscope: 创建网络…');
    await workbench.question('网络的名称');
    await workbench.quickInput.fill('backend');
    await workbench.question('overlay backend');
    await workbench.quickRow('更多…').click();
    await workbench.pick('容器', 'overlay');
    await workbench.question('例如 10.0.3.0/24');
    await workbench.quickInput.fill('10.0.3.0');
    await workbench.shot('subnet');
    await workbench.quickInput.fill('');
    await workbench.press('Enter');
    await workbench.question('勾选网络的特性');
    await workbench.shot('network-options');
    await workbench.press('Enter');
    await workbench.row('网络', 'backend');
    await workbench.runCommand('Swarmscope: 创建服务…');
    await workbench.question('加入网络 backend');
    await workbench.quickInput.fill('web nginx');
    await workbench.shot('create');
    await workbench.quickRow('更多…').click();
    await workbench.pick('按 Enter 完成', '副本');
    await workbench.answer('任务数', '2');
    await workbench.question('按 Enter 完成');
    await workbench.shot('settings');
    await workbench.press('Enter');
    await workbench.until(
      async () => (await workbench.rowTexts('服务')).some((row) => row.startsWith('web 2/2')),
      'web to run',
    );
    await workbench.expand('服务', 'web');
    await workbench.shot('web');
  });

  await step('tooltips, task explanations and the DNS panel are in Chinese', async () => {
    await workbench.rowAction('服务', /^任务 1/, '为何在此');
    const page = await workbench.webview('h1');
    await workbench.until(async () => /为什么|为何/.test(await page.locator('h1').innerText()), 'the explanation');
    await workbench.shot('why');
    assert.match((await workbench.tooltip('服务', /^web/)).text, /镜像[\s\S]*网络/);
    await workbench.shot('tooltip');
    await workbench.runCommand('Swarmscope: 查询 DNS…');
    const frame = await workbench.webview('#name');
    await frame.locator('#from option').first().waitFor({ state: 'attached' });
    await frame.locator('#name').fill('web');
    await frame.locator('#name').press('Enter');
    await frame.locator('#history li').first().waitFor();
    assert.match(await frame.locator('#trace').innerText(), /容器/);
    assert.equal((await frame.locator('#form > button[data-text=ask]').innerText()).trim(), '查询');
    await workbench.shot('dns');
  });

  await step('the Swarm terminal shows a Chinese greeting and accepts Chinese input', async () => {
    await workbench.runCommand('Swarmscope: 打开 Swarm 终端');
    await workbench.terminalShows(/输入 help[\s\S]*\$$/);
    await workbench.terminalType('echo 你好,集群 | tee 文件.txt; ls');
    await workbench.terminalShows(/^你好,集群$[\s\S]*文件\.txt/m);
    await workbench.shot('terminal');
  });
}
