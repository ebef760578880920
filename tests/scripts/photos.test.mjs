/** Which photos are drawn anew before a browser prints them. */
import assert from "node:assert/strict";
import test from "node:test";
import { isInflated } from "../../web/paper/photos.js";

const file = (format, bytes) => `data:image/${format};base64,${btoa(bytes)}`;

test("only photos that would inflate a PDF file are drawn anew", () => {
  assert.ok(isInflated(file("jpeg", "Exif\0\0MM\x01\x12\0\x03\0\0\0\x01\0\x06")));
  assert.ok(isInflated(file("jpeg", "Exif\0\0II\x12\x01\x03\0\x01\0\0\0\x08\0")));
  assert.ok(isInflated(file("webp", "RIFF....WEBPVP8 ")));
  assert.ok(!isInflated(file("jpeg", "Exif\0\0MM\x01\x12\0\x03\0\0\0\x01\0\x01")));
  assert.ok(!isInflated(file("webp", "RIFF....WEBPVP8L")));
  assert.ok(!isInflated(file("png", "")));
});
