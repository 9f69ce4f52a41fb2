import type { DnsRecord } from '../../../api';

const header = 12;
/** The bytes of a record's type, class, TTL and length fields. */
const recordHeaderSize = 10;
const pointer = 2;
/** The size of an OPT record without options. */
const optSize = 11;

/** Returns a name's uncompressed size in bytes. */
function nameSize(name: string): number {
  const plain = name.endsWith('.') ? name.slice(0, -1) : name;
  return plain === '' ? 1 : plain.length + 2;
}

export function questionSize(name: string): number {
  return header + nameSize(name) + 4;
}

/** Returns a record's uncompressed size, as the embedded DNS writes it. */
export function recordSize(record: DnsRecord): number {
  return nameSize(record.name) + recordHeaderSize + dataSize(record);
}

function dataSize({ type, data }: DnsRecord): number {
  switch (type) {
    case 'A':
      return 4;
    case 'AAAA':
      return 16;
    case 'MX':
      return 2 + nameSize(data.split(' ')[1] ?? '');
    case 'SRV':
      return 6 + nameSize(data.split(' ')[3] ?? '');
    case 'SOA': {
      const [primary = '', mailbox = ''] = data.split(' ');
      return nameSize(primary) + nameSize(mailbox) + 20;
    }
    case 'TXT':
      return data.replace(/^"|"$/g, '').length + 1;
    default:
      return nameSize(data);
  }
}

/**
 * Returns the bytes saved by compressing the suffix that an SOA record's two names share. Only upstream servers do
 * that.
 */
export function soaSaving({ type, data }: DnsRecord): number {
  if (type !== 'SOA') return 0;
  const [primary = '', mailbox = ''] = data.split(' ');
  for (let dot = mailbox.indexOf('.'); dot >= 0 && dot < mailbox.length - 1; dot = mailbox.indexOf('.', dot + 1)) {
    const end = mailbox.slice(dot);
    if (primary.endsWith(end)) return nameSize(end.slice(1)) - pointer;
  }
  return 0;
}

/**
 * Returns the size of an upstream server's message, which compresses owner names and mail hosts that end in the queried
 * name.
 */
export function compressedSize(question: string, records: readonly DnsRecord[], edns: boolean): number {
  let size = questionSize(question) + (edns ? optSize : 0);
  const asked = question.toLowerCase();
  for (const record of records) {
    size += recordSize(record);
    if (record.name.toLowerCase() === asked && asked !== '.') size -= nameSize(record.name) - pointer;
    const target = record.type === 'MX' ? (record.data.split(' ')[1] ?? '') : '';
    if (asked !== '.' && target.toLowerCase().endsWith(`.${asked}`)) size -= nameSize(asked) - pointer;
  }
  return size;
}
