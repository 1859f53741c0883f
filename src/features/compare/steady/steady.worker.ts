/** A thread that measures steady loads. The page starts several. */
import { workerPort } from '../../../session/threads/connect.ts';
import { serveLoads } from './serve.ts';

serveLoads(workerPort);
