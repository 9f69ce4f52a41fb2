/**
 * Returns true if a name matches a service's `hostname`, which may be a template such as `kafka-{{.Task.Slot}}`
 * (DISC-50).
 */
export function isHostname(
  hostname: string,
  service: { readonly name: string | undefined; readonly replicas: number | undefined },
  asked: string,
): boolean {
  const parts = hostname.split(/(\{\{.*?\}\})/);
  const pattern = parts.map((part, index) => {
    const field = /^\{\{\s*(.*?)\s*\}\}$/.exec(part)?.[1];
    if (field === '.Task.Slot' && parts.indexOf(part) === index) return '(?<slot>\\d+)';
    if (field === '.Service.Name' && service.name !== undefined) return RegExp.escape(service.name);
    return field === undefined ? RegExp.escape(part) : '[\\w.-]+';
  });
  const match = new RegExp(`^${pattern.join('')}$`, 'i').exec(asked);
  const slot = Number(match?.groups?.slot ?? 1);
  return match !== null && slot >= 1 && slot <= (service.replicas ?? Number.POSITIVE_INFINITY);
}

/**
 * Returns true if the stack file alone determines what a hostname template expands to, so that it can't match unrelated
 * names.
 */
export function isPredictable(hostname: string): boolean {
  return !/\{\{/.test(hostname.replace(/\{\{\s*\.(Task\.Slot|Service\.Name)\s*\}\}/g, ''));
}
