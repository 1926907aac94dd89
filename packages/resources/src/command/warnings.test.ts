import { printedWarnings } from './warnings.ts';

test.each([
  ['copying\nmain.c:1: warning: unused\nwarning: \n', []],
  ['warning: no counts\ndone\n', ['no counts [code: command_warning]']],
  [
    'warning: slow [hint: wait] [code: shop.slow] \r\nwarning: cold\r\n',
    ['slow [hint: wait] [code: shop.slow]', 'cold [code: command_warning]'],
  ],
])('finds the warnings in %j', (output, expected) => {
  expect(printedWarnings(output)).toEqual(expected);
});
