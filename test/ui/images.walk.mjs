// Reads a stack's images with the preview's button, from a registry on loopback.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { repo } from '../host/host.mjs';

// The folder has no other stacks, whose images would be in real registries.
export const options = { folder: path.join(repo, 'out/images-workspace') };
fs.mkdirSync(options.folder, { recursive: true });
// The workbench counts as ready when its explorer has a row.
fs.writeFileSync(path.join(options.folder, 'stack.yml'), '');

const config = JSON.stringify({ os: 'linux', architecture: 'amd64', config: { ExposedPorts: { '4000/tcp': {} } } });
const digest = `sha256:${createHash('sha256').update(config).digest('hex')}`;
const manifest = JSON.stringify({ schemaVersion: 2, config: { digest }, layers: [] });

export default async function walk(workbench, step) {
  let requests = 0;
  const registry = http.createServer(({ url }, response) => {
    requests++;
    response.end(url.includes('/blobs/') ? config : manifest);
  });
  await once(registry.listen(0, '127.0.0.1').unref(), 'listening');

  const host = `127.0.0.1:${registry.address().port}`;
  const at = (name) => path.join(workbench.folder, name);
  fs.writeFileSync(
    at('stack.yml'),
    `services:\n  api: {image: "${host}/api:1"}\n  web: {image: "${host}/web:1", environment: {API_URL: "http://api:4000"}}\n`,
  );

  let map;
  const button = () => map.getByRole('button', { name: 'Read Images from Their Registries' });

  await step('the preview offers to read unknown images, and asks no registry by itself', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.openFile('stack.yml');
    await workbench.page.locator('.editor-actions [aria-label^="Preview Map"]').click();

    map = await workbench.webview('#map .box');
    await map.locator('#map-note summary').click();
    await button().waitFor();
    assert.equal(requests, 0);
    await workbench.shot('offer');
  });

  await step('the button records the images, and the connection then works', async () => {
    // The map must not depend on the editor's watcher, which may start late or miss a file.
    await workbench.stopFileWatcher();
    await button().click();
    await workbench.notification('2 new');

    assert.match(fs.readFileSync(at('images.yml'), 'utf8'), /4000\/tcp/);
    await map.locator('#map .arrow[data-status="works"]').waitFor();
    await button().waitFor({ state: 'hidden' });
    await workbench.shot('decided');
  });
}
