// Packages the extension as a .vsix: a production build with its documents and translations, filtered by .vscodeignore.
//   node scripts/release/package.mjs            -> out/swarmscope.vsix
// The output is reproducible. A .vsix is a zip file with a list of content types and a manifest for the Marketplace.
import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { node, root } from '../lib.mjs';
import { extensionFiles } from './extension-files.mjs';
import { manifest, repository } from './shipped.mjs';

const types = {
  css: 'text/css',
  gz: 'application/gzip',
  js: 'application/javascript',
  json: 'application/json',
  md: 'text/markdown',
  png: 'image/png',
  sh: 'text/x-shellscript',
  svg: 'image/svg+xml',
  txt: 'text/plain',
  vsixmanifest: 'text/xml',
  yml: 'text/yaml',
};

const escaped = (text) => text.replace(/[<>&"]/g, (one) => `&#${one.charCodeAt(0)};`);

function vsixManifest() {
  const { name, displayName, description, version, publisher, keywords, categories, engines, icon } = manifest;
  const properties = {
    'Microsoft.VisualStudio.Code.Engine': engines.vscode,
    'Microsoft.VisualStudio.Code.ExtensionKind': 'workspace,web',
    'Microsoft.VisualStudio.Code.ExecutesCode': 'true',
    ...(repository && {
      'Microsoft.VisualStudio.Services.Links.Source': repository,
      'Microsoft.VisualStudio.Services.Links.Getstarted': repository,
      'Microsoft.VisualStudio.Services.Links.Support': `${repository}/issues`,
      'Microsoft.VisualStudio.Services.Links.Learn': `${repository}#readme`,
    }),
    'Microsoft.VisualStudio.Services.GitHubFlavoredMarkdown': 'true',
    'Microsoft.VisualStudio.Services.Content.Pricing': 'Free',
  };
  const assets = {
    'Microsoft.VisualStudio.Code.Manifest': 'package.json',
    'Microsoft.VisualStudio.Services.Content.Details': 'readme.md',
    'Microsoft.VisualStudio.Services.Content.Changelog': 'changelog.md',
    'Microsoft.VisualStudio.Services.Content.License': 'LICENSE.txt',
    'Microsoft.VisualStudio.Services.Icons.Default': icon,
  };
  const lines = (object, line) => Object.entries(object).map(([key, value]) => line(key, escaped(value)));
  return `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}" />
    <DisplayName>${escaped(displayName)}</DisplayName>
    <Description xml:space="preserve">${escaped(description)}</Description>
    <Tags>${escaped([...keywords, '__web_extension'].join(','))}</Tags>
    <Categories>${escaped(categories.join(','))}</Categories>
    <GalleryFlags>Public</GalleryFlags>
    <Properties>
      ${lines(properties, (id, value) => `<Property Id="${id}" Value="${value}" />`).join('\n      ')}
    </Properties>
    <License>extension/LICENSE.txt</License>
    <Icon>extension/${icon}</Icon>
  </Metadata>
  <Installation>
    <InstallationTarget Id="Microsoft.VisualStudio.Code" />
  </Installation>
  <Dependencies />
  <Assets>
    ${lines(assets, (type, file) => `<Asset Type="${type}" Path="extension/${file}" Addressable="true" />`).join('\n    ')}
  </Assets>
</PackageManifest>
`;
}

function contentTypes() {
  const defaults = Object.entries(types).map(([end, type]) => `<Default Extension=".${end}" ContentType="${type}" />`);
  const schema = 'http://schemas.openxmlformats.org/package/2006/content-types';
  return `<?xml version="1.0" encoding="utf-8"?>\n<Types xmlns="${schema}">${defaults.join('')}</Types>\n`;
}

// A failed build must leave no old package for the walks.
const vsix = path.join(root, 'out/swarmscope.vsix');
fs.rmSync(vsix, { force: true });

const { code } = await node(['build.mjs', '--production', '--quiet']);
if (code !== 0) process.exit(code);
const content = { '[Content_Types].xml': contentTypes(), 'extension.vsixmanifest': vsixManifest() };
for (const [file, data] of extensionFiles()) {
  const type = path.extname(file).slice(1);
  if (!types[type]) throw new Error(`${file}: scripts/release/package.mjs doesn't know the type of .${type} files`);
  content[`extension/${file}`] = data;
}
const bytes = Object.fromEntries(Object.entries(content).map(([name, data]) => [name, Buffer.from(data)]));
fs.mkdirSync(path.dirname(vsix), { recursive: true });
// A zip file stores local times, so a fixed local date gives the same bytes in every time zone.
fs.writeFileSync(vsix, zipSync(bytes, { level: 9, mtime: new Date(1980, 0, 1) }));
console.log(`out/swarmscope.vsix: ${Object.keys(bytes).length} files, ${(fs.statSync(vsix).size / 1e6).toFixed(1)} MB`);
