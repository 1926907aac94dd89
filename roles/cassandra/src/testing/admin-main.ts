import { runProgram } from '@rolecall/roles/program';
import program from '../host/admin.program.ts';

runProgram(program);
