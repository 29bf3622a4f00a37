// The screens by the first part of their route, and the menu.
import type { FunctionComponent } from 'preact';
import type { IconName } from '../shared/ui/index.ts';
import { Account, Accounts } from './screens/accounts.tsx';
import { Agreement } from './screens/agreement.tsx';
import { Approval } from './screens/approval.tsx';
import { Asset, Assets, Vouchers } from './screens/assets.tsx';
import { Block, Blocks } from './screens/blocks.tsx';
import { Bundle } from './screens/bundle.tsx';
import { Contract } from './screens/contract.tsx';
import { Distribution } from './screens/distribution.tsx';
import { Election } from './screens/election.tsx';
import { Epochs } from './screens/epochs.tsx';
import { Hold } from './screens/hold.tsx';
import { Mandate } from './screens/mandate.tsx';
import { Market } from './screens/market.tsx';
import { Node } from './screens/node.tsx';
import { Objects } from './screens/objects.tsx';
import { Payout, Run } from './screens/payout.tsx';
import { Proposal, Proposals } from './screens/proposals.tsx';
import { Records } from './screens/record.tsx';
import { Search } from './screens/search.tsx';
import { Report, Settlement } from './screens/settlement.tsx';
import { StatementScreen } from './screens/statement.tsx';
import { Transaction } from './screens/transaction.tsx';
import { Payments, Transactions } from './screens/transactions.tsx';
import { Institution, Validators } from './screens/validators.tsx';

export const MENU = [
  { id: 'overview', icon: 'home', isPublic: true },
  { id: 'blocks', icon: 'list', isPublic: false },
  { id: 'transactions', icon: 'swap', isPublic: false },
  { id: 'payments', icon: 'send', isPublic: false },
  { id: 'accounts', icon: 'users', isPublic: false },
  { id: 'objects', icon: 'lock', isPublic: false },
  { id: 'assets', icon: 'card', isPublic: true },
  { id: 'vouchers', icon: 'tag', isPublic: true },
  { id: 'market', icon: 'shop', isPublic: true },
  { id: 'settlement', icon: 'bank', isPublic: false },
  { id: 'validators', icon: 'globe', isPublic: false },
  { id: 'election', icon: 'chart', isPublic: false },
  { id: 'proposals', icon: 'edit', isPublic: false },
  { id: 'node', icon: 'settings', isPublic: false },
  { id: 'verify', icon: 'check', isPublic: true },
] as const satisfies { id: string; icon: IconName; isPublic: boolean }[];

interface Place {
  Screen: FunctionComponent<{ argument: string }>;
  /** The menu item that is marked. */
  menu?: (typeof MENU)[number]['id'];
  /** Whether the public listener serves its data. */
  isPublic?: true;
}

export const PLACES = new Map<string, Place>([
  ['blocks', { Screen: Blocks, menu: 'blocks' }],
  ['block', { Screen: Block, menu: 'blocks' }],
  ['transactions', { Screen: Transactions, menu: 'transactions' }],
  ['transaction', { Screen: Transaction, menu: 'transactions', isPublic: true }],
  ['payments', { Screen: Payments, menu: 'payments' }],
  ['accounts', { Screen: Accounts, menu: 'accounts' }],
  ['account', { Screen: Account, menu: 'accounts' }],
  ['statement', { Screen: StatementScreen, menu: 'accounts' }],
  ['objects', { Screen: Objects, menu: 'objects' }],
  ['hold', { Screen: Hold, menu: 'objects' }],
  ['mandate', { Screen: Mandate, menu: 'objects' }],
  ['agreement', { Screen: Agreement, menu: 'objects' }],
  ['contract', { Screen: Contract, menu: 'objects' }],
  ['payout', { Screen: Payout, menu: 'objects' }],
  ['run', { Screen: Run, menu: 'objects' }],
  ['approval', { Screen: Approval, menu: 'objects' }],
  ['bundle', { Screen: Bundle, menu: 'objects' }],
  ['distribution', { Screen: Distribution, menu: 'assets' }],
  ['assets', { Screen: Assets, menu: 'assets', isPublic: true }],
  ['asset', { Screen: Asset, menu: 'assets', isPublic: true }],
  ['vouchers', { Screen: Vouchers, menu: 'vouchers', isPublic: true }],
  ['market', { Screen: Market, menu: 'market', isPublic: true }],
  ['settlement', { Screen: Settlement, menu: 'settlement' }],
  ['report', { Screen: Report, menu: 'settlement' }],
  ['validators', { Screen: Validators, menu: 'validators' }],
  ['institution', { Screen: Institution, menu: 'validators' }],
  ['record', { Screen: Records, menu: 'validators' }],
  ['election', { Screen: Election, menu: 'election' }],
  ['epochs', { Screen: Epochs, menu: 'election' }],
  ['proposals', { Screen: Proposals, menu: 'proposals' }],
  ['proposal', { Screen: Proposal, menu: 'proposals' }],
  ['node', { Screen: Node, menu: 'node' }],
  ['search', { Screen: Search, isPublic: true }],
]);
