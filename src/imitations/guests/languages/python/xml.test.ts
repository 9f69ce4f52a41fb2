import fs from 'node:fs';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

it("Python's ElementTree parses and searches XML, and rejects mismatched tags", async () => {
  fs.writeFileSync(
    `${cwd}/read.py`,
    `import xml.etree.ElementTree as ET
root = ET.fromstring('<?xml version="1.0"?><!-- <x> --><p xmlns="u"><d n="a&amp;">1<![CDATA[<]]></d><g><d n="b"/></g></p>')
print(root.tag, [one.get("n") for one in root.iter("{u}d")], root.findtext("m:d", "", {"m": "u"}))
print(len(root.findall(".//{u}d[@n='b']")), root.find("d"))
try: ET.fromstring("<a></b>")
except ET.ParseError: print("refused")`,
  );
  expect((await run('python3 read.py')).out).toBe("{u}p ['a&', 'b'] 1<\n1 None\nrefused\n");
});
