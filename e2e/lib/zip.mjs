// Reads a ZIP archive whose files are deflated, by its central directory, as an office program does.

import assert from "node:assert/strict";
import { gzipSync, inflateRawSync } from "node:zlib";

/**
 * The files of an archive by name. Fails if a header disagrees with the directory, or a checksum with its data.
 * @param {Buffer} bytes
 * @returns {Map<string, Buffer>}
 */
export function unzip(bytes) {
  const end = bytes.subarray(-22);
  assert.equal(end.toString("latin1", 0, 4), "PK\x05\x06");
  const files = new Map();
  let offset = end.readUInt32LE(16);
  while (offset < bytes.length - end.length) {
    const entry = bytes.subarray(offset);
    const nameLength = entry.readUInt16LE(28);
    const name = entry.toString("utf8", 46, 46 + nameLength);
    const header = bytes.subarray(entry.readUInt32LE(42));
    assert.equal(entry.toString("latin1", 0, 4) + header.toString("latin1", 0, 4), "PK\x01\x02PK\x03\x04", name);
    // The version, the flags, the method and the time. The checksum and the sizes follow the data.
    assert.deepEqual(header.subarray(4, 14), entry.subarray(6, 16), name);
    const body = header.subarray(30 + nameLength + header.readUInt16LE(28));
    const size = entry.readUInt32LE(20);
    assert.deepEqual(body.subarray(size + 4, size + 16), entry.subarray(16, 28), name);
    const data = inflateRawSync(body.subarray(0, size));
    // The last eight bytes of gzip begin with the same checksum.
    assert.equal(entry.readUInt32LE(16), gzipSync(data, { level: 0 }).subarray(-8).readUInt32LE(0), name);
    files.set(name, data);
    offset += 46 + nameLength + entry.readUInt16LE(30);
  }
  assert.equal(files.size, end.readUInt16LE(10));
  return files;
}
