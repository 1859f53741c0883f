/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import { Scale } from 'lucide-react';
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: async () => (await import('./lab/market-page.tsx')).MarketPage,
  furtherPages: {
    contracts: async () => (await import('./contracts/contracts-page.tsx')).ContractsPage,
    collateral: async () => (await import('./collateral/collateral-page.tsx')).CollateralPage,
  },
  cover: {
    title: 'Market',
    icon: Scale,
    panel: async () => (await import('./panel/market-panel.tsx')).MarketPanel,
  },
  figures: {
    prices: async () => (await import('./figures/prices.tsx')).PricesFigure,
    books: async () => (await import('./figures/books.tsx')).BooksFigure,
    debt: async () => (await import('./figures/seller.tsx')).DebtFigure,
    margin: async () => (await import('./figures/seller.tsx')).MarginFigure,
    waterfall: async () => (await import('./figures/books.tsx')).WaterfallFigure,
    fund: async () => (await import('./figures/fund.tsx')).FundFigure,
    proofs: async () => (await import('./figures/proofs.tsx')).ProofsFigure,
    totals: async () => (await import('./figures/proofs.tsx')).TotalsFigure,
    path: async () => (await import('./figures/proofs.tsx')).PathFigure,
  },
};
