import { parseMemoryModules } from './memory-modules.ts';

const device = (size: string) => `
Handle 0x1100, DMI type 17, 92 bytes
Memory Device
\tSize: ${size}
\tBank Locator: NODE 0
\tType: DDR4
\tType Detail: Synchronous
\tVolatile Size: None
`;

test.each([
  ['16384 MB', 2 ** 34],
  ['16 GB', 2 ** 34],
  ['16 GiB', 2 ** 34],
  ['1 TB', 2 ** 40],
  ['512 kB', 2 ** 19],
])('reads a module of %s', (text, size) => {
  expect(parseMemoryModules(device(text) + device('No Module Installed'))).toEqual([
    { size, type: 'DDR4', bank: 'NODE 0' },
    { size: 0, type: 'Empty', bank: 'NODE 0' },
  ]);
});
