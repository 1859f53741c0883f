/** The thread that searches for the answers about a situation. */
import { workerPort } from '../../../session/threads/connect.ts';
import { serveSolver } from './serve.ts';

serveSolver(workerPort);
