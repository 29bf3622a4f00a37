import { defineMessages } from '../shared/i18n.ts';

/** They go on the ledger in the language of the first visitor. */
export const names = defineMessages(
  {
    customer: 'Mia',
    friend: 'Leo',
    shop: 'Corner Café',
    firm: 'Harbour Trading',
    fees: 'Bank fees',
    voucher: 'Coffee voucher',
  },
  { customer: '小美', friend: '小乐', shop: '街角咖啡', firm: '海港贸易', fees: '银行手续费', voucher: '咖啡代金券' },
);

export const roleNames = defineMessages(
  {
    customer: 'Customer',
    friend: 'Friend',
    shop: 'Shop owner',
    till: 'Till',
    treasurer1: 'Treasurer 1',
    treasurer2: 'Treasurer 2',
    officer1: 'Bank officer 1',
    officer2: 'Bank officer 2',
  },
  {
    customer: '顾客',
    friend: '好友',
    shop: '店主',
    till: '收银台',
    treasurer1: '企业财务 1',
    treasurer2: '企业财务 2',
    officer1: '银行主管 1',
    officer2: '银行主管 2',
  },
);

export const roleDetails = defineMessages(
  {
    customer: 'A wallet with money and vouchers',
    friend: 'A second wallet, to send things to',
    shop: 'Campaigns, gift cards and sales',
    till: 'Takes payments and vouchers',
    treasurer1: 'Prepares a firm’s payments',
    treasurer2: 'Gives the second signature',
    officer1: 'Decides requests',
    officer2: 'Gives the second approval',
  },
  {
    customer: '卡包里已有余额和代金券',
    friend: '另一个卡包，用来接收转赠',
    shop: '管理活动、礼品卡和销售',
    till: '收款并核销卡券',
    treasurer1: '为企业发起付款',
    treasurer2: '完成第二个签名',
    officer1: '审批入驻和充值申请',
    officer2: '负责复核',
  },
);

export const t = defineMessages(
  {
    title: 'Try Syndic',
    subtitle: 'A test network on this machine. Its money is not real.',
    first: 'Forward a voucher and redeem it',
    forward: 'Make a gift link for one of the customer’s vouchers.',
    forwardLink: 'Forward a voucher',
    claim: 'Choose “Open as the friend”, claim the voucher, and show its code.',
    redeem: 'At the till, type the bill’s total and the code from the friend’s wallet.',
    redeemLink: 'Open the till',
    roles: 'Open a role',
    rolesHint: 'Each opens in its own tab, already signed in.',
    more: 'Then try',
    card: 'Sell a gift card at the till, and pay the next sale with its code.',
    fees: 'As the shop owner, accept the bank’s tariff and make a payment link. Pay it, and find the fee under Sales.',
    topUp: 'Ask for a top-up as the customer, and approve it as both officers.',
    salary: (account: string) => `As a treasurer, pay the customer’s account ${account}. Both treasurers must sign.`,
    explorer: 'See it all in the explorer',
    incomplete: 'The campaigns, staff or tariff could not be set up, so some roles may not work.',
    notLocal: 'Open the address that the test network printed, on its own machine and without a proxy.',
    oldProtocol: (protocol: number) => `The start page needs protocol 4 or newer, but this network has ${protocol}.`,
    unconfirmed: 'The network has not confirmed the set-up. Check that its nodes are running, and try again.',
  },
  {
    title: '体验 Syndic',
    subtitle: '这是本机上的测试网络，其中的资金不是真钱。',
    first: '转赠并核销一张代金券',
    forward: '用顾客的一张代金券生成转赠链接。',
    forwardLink: '转赠代金券',
    claim: '点击“以好友身份打开”，领取代金券并出示券码。',
    redeem: '在收银台输入消费金额和券码。',
    redeemLink: '打开收银台',
    roles: '选择角色',
    rolesHint: '每个角色在新标签页中打开，无需登录。',
    more: '还可以试试',
    card: '在收银台售出一张礼品卡，再用它支付下一单。',
    fees: '以店主身份接受银行的费率并创建收款链接，付款后在销售记录中查看手续费。',
    topUp: '以顾客身份申请充值，再由两位主管批准。',
    salary: (account) => `以企业财务身份向顾客的账户 ${account} 付款，需要两位财务签名。`,
    explorer: '在账本浏览器中查看全部记录',
    incomplete: '活动、员工或费率未能创建，部分角色可能无法使用。',
    notLocal: '请在运行测试网络的机器上直接打开它输出的地址，不要使用代理。',
    oldProtocol: (protocol) => `起始页需要协议版本 4 或更高，当前网络的版本是 ${protocol}。`,
    unconfirmed: '网络尚未确认初始化操作。请检查节点是否在运行，然后重试。',
  },
);
