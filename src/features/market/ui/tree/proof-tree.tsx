/**
 * A proof of collateral as its whole Merkle sum tree: who signs the root, which amounts are false, and what
 * each trader's check finds.
 */
import { Check, VenetianMask, X } from 'lucide-react';
import type { ComponentProps, CSSProperties, ReactNode } from 'react';
import type { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { endpointName, shortDigest } from '../../../../core/text/names.ts';
import type { Proof, Proofs } from '../../model/picture.ts';
import { isFalse, type TreeNode } from '../../model/proofs/folded-tree.ts';
import { roundUsd } from '../../text/market.ts';
import { describeVerdict, treeWords as words } from '../../text/tree.ts';
import { placeBranches } from './layout.ts';
import './tree.css';

interface ProofTreeProps {
  readonly proofs: Proofs;
  /** The proof that is traced through the tree. */
  readonly traced: Proof | undefined;
  readonly nameOf: (account: number) => string;
  /** Lets the visitor choose whose proof is traced. */
  readonly onTrace?: (account: number) => void;
  /** Lets a lesson point at the totals and the accounts. */
  readonly markPart?: MarkPart;
}

type MarkPart = ReturnType<typeof useLabPart>;

export function ProofTree({ proofs, traced, nameOf, onTrace, markPart }: ProofTreeProps): ReactNode {
  const { root, leaves, emptyLeaves } = proofs.tree;
  const branches = placeBranches(proofs.tree);
  const isTraced = ({ accounts }: TreeNode): boolean => accounts.some((owner) => owner === traced?.account);
  return (
    <figure className="proof-tree" aria-label={words.title}>
      <div className="tree-grid">
        <Signers proofs={proofs} />
        <p className="tree-node tree-root" data-false={isFalse(root)}>
          <span>{words.root}</span> <Amount node={root} markPart={markPart} />{' '}
          <small>
            {words.rootHash} <code>{shortDigest(proofs.hash)}</code>
          </small>
        </p>
        <div className="tree-branches">
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
            {branches.map(({ node, from, to }) => (
              <path
                key={node.hash}
                d={`M${from.across} ${from.depth}L${to.across} ${to.depth}`}
                data-false={isFalse(node)}
                data-traced={isTraced(node)}
              />
            ))}
          </svg>
          {branches.map(({ node, to }) => {
            // React's type of styles knows no custom properties.
            const place = { '--across': `${to.across}%`, '--depth': `${to.depth}%` } as CSSProperties;
            return (
              node.kind === 'sum' && (
                <Box key={node.hash} node={node} traced={traced} style={place}>
                  <span className="visually-hidden">{words.subtotal(node.accounts.map(nameOf))}</span>
                </Box>
              )
            );
          })}
        </div>
        <ul className="tree-leaves">
          {leaves.map((leaf) => {
            const [account] = leaf.accounts;
            const proof = proofs.traders.find((trader) => trader.account === account);
            return (
              <li key={leaf.hash} data-account={account}>
                <Box
                  node={leaf}
                  traced={traced}
                  {...(account !== undefined && markPart?.(`account ${account}`))}
                >
                  {account === undefined ? (
                    <span>{leaf.kind === 'invented' ? words.invented : words.others}</span>
                  ) : onTrace && proof ? (
                    <button type="button" aria-pressed={proof === traced} onClick={() => onTrace(account)}>
                      {nameOf(account)}
                    </button>
                  ) : (
                    <span>{nameOf(account)}</span>
                  )}
                </Box>
                {account !== undefined && <Verdict proof={proof} />}
              </li>
            );
          })}
        </ul>
      </div>
      <figcaption className="small-text muted">
        {traced && (
          <>
            <i /> {words.traced(nameOf(traced.account), traced.hash)}{' '}
          </>
        )}
        {emptyLeaves > 0 && words.folded(emptyLeaves)}
      </figcaption>
    </figure>
  );
}

interface BoxProps extends ComponentProps<'p'> {
  readonly node: TreeNode;
  readonly traced: Proof | undefined;
  /** The node's name. */
  readonly children: ReactNode;
}

function Box({ node, traced, children, ...rest }: BoxProps): ReactNode {
  const shown = traced?.siblings.find(({ hash }) => hash === node.outerHash);
  // A cheating house may show the trader another amount than the one in its tree.
  const seen = { ...node, ...shown };
  return (
    <p
      className="tree-node"
      {...rest}
      data-kind={node.kind}
      data-false={isFalse(seen)}
      data-in-proof={shown !== undefined}
    >
      {children} <Amount node={seen} />{' '}
      {node.kind === 'missing' ? (
        <em>{words.missing}</em>
      ) : (
        <small>
          {words.hash} <code>{shortDigest(node.hash)}</code>
        </small>
      )}
    </p>
  );
}

interface AmountProps {
  readonly node: TreeNode;
  readonly markPart?: MarkPart | undefined;
}

function Amount({ node, markPart }: AmountProps): ReactNode {
  const signed = <b {...markPart?.('signed total')}>{roundUsd(node.cash)}</b>;
  if (node.kind === 'invented') return signed;
  if (!isFalse(node)) return <span {...markPart?.('true total')}>{signed}</span>;
  return (
    <span className="tree-amounts">
      <span className="visually-hidden">{words.really} </span>
      <s {...markPart?.('true total')}>{roundUsd(node.trueCash)}</s>
      {node.kind !== 'missing' && (
        <>
          <span className="visually-hidden">{words.listedAs}</span> {signed}
        </>
      )}
    </span>
  );
}

function Verdict({ proof }: { readonly proof: Proof | undefined }): ReactNode {
  const accepts = proof?.accepts ?? false;
  return (
    <p className="tree-verdict" data-accepts={accepts}>
      {accepts ? <Check /> : <X />} <span>{describeVerdict(proof)}</span>
    </p>
  );
}

function Signers({ proofs }: { readonly proofs: Proofs }): ReactNode {
  const { signers, refusers, tree } = proofs;
  const areAccomplices = isFalse(tree.root);
  return (
    <div className="tree-signers">
      <i />
      <p data-role={areAccomplices ? 'accomplice' : 'signer'}>
        <span>
          {signers.map((signer) => (
            <b key={signer}>
              {areAccomplices && <VenetianMask />}
              {endpointName(signer)}{' '}
            </b>
          ))}
        </span>
        {areAccomplices ? words.accomplices : words.signers}
      </p>
      {refusers.length > 0 && (
        <p data-role="refuser">
          <span>
            {refusers.map((refuser) => (
              <b key={refuser}>{endpointName(refuser)} </b>
            ))}
          </span>
          {words.refuse(refusers.length)}
        </p>
      )}
    </div>
  );
}
