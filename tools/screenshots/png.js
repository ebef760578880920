/**
 * Makes a screenshot about a fifth smaller without changing a pixel.
 *
 * Chromium stores each pixel as the difference from its neighbours, which suits photos. Text and
 * flat colours compress better as they are.
 */
import assert from "node:assert/strict";
import { crc32, deflateSync, inflateSync } from "node:zlib";

/** The signature and the header chunk, which every PNG file starts with. */
const HEADER_LENGTH = 33;
/** The length and the type before the data of a chunk, and the checksum after it. */
const CHUNK_OVERHEAD = 12;
const BYTES_PER_PIXEL = 3;

/** @type {(png: Buffer) => Buffer} */
export function shrinkPng(png) {
  assert.deepEqual([png[24], png[25], png[28]], [8, 2, 0], "expected 8-bit RGB, not interlaced");
  const parts = [];
  for (let at = HEADER_LENGTH; at < png.length; at += png.readUInt32BE(at) + CHUNK_OVERHEAD) {
    if (png.toString("ascii", at + 4, at + 8) !== "IDAT") continue;
    parts.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)));
  }
  const rows = inflateSync(Buffer.concat(parts));
  removeFilters(rows, 1 + png.readUInt32BE(16) * BYTES_PER_PIXEL);
  return Buffer.concat([
    png.subarray(0, HEADER_LENGTH),
    makeChunk("IDAT", deflateSync(rows, { level: 9 })),
    makeChunk("IEND", Buffer.alloc(0)),
  ]);
}

/**
 * Replaces differences with pixels, in place. Each row starts with the number of its filter.
 * @type {(rows: Buffer, rowLength: number) => void}
 */
function removeFilters(rows, rowLength) {
  for (let start = 0; start < rows.length; start += rowLength) {
    for (let at = start + 1; at < start + rowLength; at++) {
      const hasLeft = at - start > BYTES_PER_PIXEL;
      const left = hasLeft ? rows[at - BYTES_PER_PIXEL] : 0;
      const up = start ? rows[at - rowLength] : 0;
      const corner = start && hasLeft ? rows[at - rowLength - BYTES_PER_PIXEL] : 0;
      rows[at] += predict(rows[start], left, up, corner);
    }
    rows[start] = 0;
  }
}

/**
 * The five filters of the PNG specification: None, Sub, Up, Average and Paeth.
 * @type {(filter: number, left: number, up: number, corner: number) => number}
 */
function predict(filter, left, up, corner) {
  if (filter < 4) return [0, left, up, (left + up) >> 1][filter];
  /** @param {number} value */
  const distance = (value) => Math.abs(left + up - corner - value);
  return [left, up, corner].reduce((best, it) => (distance(it) < distance(best) ? it : best));
}

/** @type {(type: string, data: Buffer) => Buffer} */
function makeChunk(type, data) {
  const chunk = Buffer.alloc(data.length + CHUNK_OVERHEAD);
  chunk.writeUInt32BE(data.length);
  chunk.write(type, 4, "ascii");
  data.copy(chunk, 8);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}
