import { sendCommand } from './client/transport.ts';
import { memberTasks } from './tasks.ts';

export default memberTasks(sendCommand);
