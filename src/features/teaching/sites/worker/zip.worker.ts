/** The thread that compresses the page's files, which takes seconds. */
import { workerPort } from '../../../../session/threads/connect.ts';
import { servePacker } from './serve.ts';

servePacker(workerPort);
