/** The address `#/write`: a draft in the editor, or else the ways to begin one. */

import { useEffect } from 'react';
import { redirect, useUnread } from '../../../../app/routes/mistake.ts';
import { useHash, useReadRoute } from '../../../../app/routes/use-route.ts';
import { textInLink } from '../../../course/path/model/file-link.ts';
import { draftHash, useAllDrafts } from '../../../course/path/ui/drafts.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { Editor } from './editor.tsx';
import { findExample } from './manual.ts';
import { Start } from './start.tsx';
import '../../../../app/widgets/controls.css';
import './editor.css';

export function WriteScreen() {
  const hash = useHash();
  const drafts = useAllDrafts();
  const read = useReadRoute(routes.write);
  const { draft: id, file, example } = read?.ok ? read.value : {};
  const linked = file === undefined ? null : textInLink(file);
  const text = linked?.ok ? linked.value : example && findExample(example);
  const refused = [read, linked].find((result) => result?.ok === false);
  useUnread(hash, refused !== undefined);
  useEffect(() => {
    if (text !== undefined) redirect(draftHash(text));
  }, [text]);
  if (text !== undefined) return null;
  const draft = drafts.find((candidate) => candidate.id === id);
  if (draft !== undefined) return <Editor key={id} draft={draft} />;
  const gone = id === undefined ? null : `this browser has no draft ${id}`;
  return <Start problem={refused?.problem ?? gone} />;
}
