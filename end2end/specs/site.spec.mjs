// The rule that decides where the site is (www/site.js). It needs no browser.
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { test, expect } from '@playwright/test';

const SOURCE = readFileSync(new URL('../../www/site.js', import.meta.url), 'utf8');
const FOLDER = { root: '../../' };
const SINGLE = { root: './', single: '', path: 'ko/boss/' };
const PUBLISHED = { site: 'https://example.org/raft' };

function siteAt(url, dataset) {
  const document = { documentElement: { dataset, cloneNode() {} } };
  return runInNewContext(`${SOURCE}; site`, { document, location: new URL(url), URL, addEventListener() {} });
}

test('no loopback address is public', { tag: '@core' }, () => {
  const isPublic = host => siteAt(`http://${host}:8080/ko/boss/`, FOLDER).hasPublicAddress();
  const hosts = ['localhost', 'raft.localhost.', '127.0.0.1', '127.8.9.1', '0.0.0.0', '[::1]', '[::]', '[::ffff:127.0.0.1]'];
  expect(hosts.filter(isPublic)).toEqual([]);
  expect(['localhost.example.org', '127.0.0.1.example.org', 'campus'].map(isPublic)).toEqual([true, true, true]);
});

test('code names the public address, or else files beside the deck', { tag: '@core' }, () => {
  for (const [url, dataset, page, script] of [
    ['https://example.com/a/ko/boss/index.html?s=1', { ...FOLDER, ...PUBLISHED }, 'https://example.com/a/ko/boss/', 'https://example.com/a/embed.js'],
    ['https://example.com/', { root: './', choose: 'ko' }, 'https://example.com/ko/', 'https://example.com/embed.js'],
    ['https://example.com/raft.html?x', SINGLE, 'https://example.com/raft.html?page=ko/boss/', 'embed.js'],
    ['file:///raft.html', { ...SINGLE, ...PUBLISHED }, 'https://example.org/raft/ko/boss/', 'https://example.org/raft/embed.js'],
    ['file:///a/b:c 5%.html', SINGLE, 'b%3Ac%205%25.html?page=ko/boss/', 'embed.js'],
    ['http://localhost/', SINGLE, 'playground.html?page=ko/boss/', 'embed.js'],
    ['http://localhost/ko/boss', { ...FOLDER, site: 'http://127.0.0.1' }, 'playground.html?page=ko/boss/', 'embed.js'],
  ]) {
    expect(siteAt(url, dataset).embedding(undefined, true, false, ''), url).toMatchObject({ page, script });
  }
});
