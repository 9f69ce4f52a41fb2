export const builtInKeys = [
  'node.id',
  'node.hostname',
  'node.role',
  'node.ip',
  'node.platform.os',
  'node.platform.arch',
];
export const labelPrefixes = ['node.labels.', 'engine.labels.'];
