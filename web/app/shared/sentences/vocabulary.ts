// The words for the values of the API's enumerations.
import { language } from '../i18n.ts';

export type Vocabulary = Record<string, readonly [english: string, chinese: string] | undefined>;

/** Sentences in the syntax that template.ts describes. */
export type Templates = Record<string, readonly [english: string, chinese: string]>;

/** Words that stand inside a sentence. */
export const WORDS: Vocabulary = {
  day: ['every day', '每天'],
  week: ['every week', '每周'],
  fortnight: ['every two weeks', '每两周'],
  month: ['every month', '每月'],
  quarter: ['every quarter', '每季度'],
  'half-year': ['every six months', '每半年'],
  year: ['every year', '每年'],
  'hold-new': ['debits', '转出'],
  'hold-all': ['debits and credits', '转出和转入'],
  currency: ['currency', '货币'],
  points: ['points', '积分'],
  voucher: ['voucher', '卡券'],
  'allow-list': ['allow-list', '白名单'],
  pause: ['pause', '暂停转账'],
  'claw-back': ['claw-back', '强制收回'],
  gross: ['gross', '全额'],
  net: ['net', '净额'],
};

export const PERMISSIONS: Vocabulary = {
  read: ['read', '查询'],
  transfer: ['pay', '转账'],
  refund: ['refund', '退款'],
  hold: ['holds', '预授权'],
  gift: ['gifts', '红包和转赠'],
  offer: ['offers', '挂单'],
  auction: ['auctions', '拍卖'],
  request: ['payment requests', '收款'],
  present: ['present vouchers', '出示券码'],
  redeem: ['redeem vouchers', '核销'],
  reverse: ['reverse redemptions', '撤销核销'],
  record: ['notarize', '存证'],
  campaign: ['campaigns', '发券活动'],
  direct: ['payments to shared accounts', '向共享账本账户付款'],
  interbank: ['interbank bundles', '跨行支付'],
  payonce: ['pay once', '单次付款'],
  teller: ['teller', '柜员'],
  officer: ['officer', '复核主管'],
  capped: ['within daily limits', '受每日限额约束'],
  collect: ['collect direct debits', '代扣收款'],
  payout: ['pay out lists', '批量付款'],
};

/** The states of holds, mandates, agreements, contracts, payouts, approval requests and bundles. */
export const STATES: Vocabulary = {
  open: ['Open', '进行中'],
  active: ['Active', '生效中'],
  draft: ['Awaiting signatures', '待签署'],
  pending: ['Pending', '待处理'],
  preparing: ['Uploading', '上传中'],
  'awaiting-approval': ['Awaiting approval', '待审批'],
  scheduled: ['Scheduled', '已预约'],
  running: ['Paying', '支付中'],
  committed: ['Committed', '已确定支付'],
  signed: ['Signed', '已签署'],
  activated: ['In force', '已生效'],
  approved: ['Approved', '已批准'],
  revealed: ['Secret revealed', '口令已公开'],
  'cancel-requested': ['Early end requested', '已申请终止'],
  paused: ['Paused', '已暂停'],
  stalled: ['Stalled', '已停止自动运行'],
  blocked: ['Payment blocked', '付款受阻'],
  dormant: ['Lapsed through disuse', '久未使用已失效'],
  used: ['Used', '已使用'],
  paid: ['Paid', '已支付'],
  captured: ['Captured', '已扣款'],
  performed: ['Performed', '已履行'],
  executed: ['Executed', '已执行'],
  accepted: ['Accepted', '已接受'],
  completed: ['Completed', '已完成'],
  divided: ['Divided by the arbiter', '已仲裁'],
  released: ['Released', '已撤销'],
  fenced: ['Released before it was reserved', '发起前已撤销'],
  returned: ['Returned', '已退回'],
  debited: ['Debited', '已扣款'],
  recalled: ['Recall requested', '已申请退回'],
  'in-suspense': ['In suspense', '挂账中'],
  'return-pending': ['Return pending', '退回处理中'],
  'return-failed': ['Return failed', '退回失败'],
  revoked: ['Revoked', '已解约'],
  rejected: ['Rejected', '已拒绝'],
  refused: ['Refused', '已拒绝'],
  'not-run': ['Not run', '未执行'],
  lapsed: ['Lapsed', '已到期'],
  expired: ['Expired', '已过期'],
  cancelled: ['Cancelled', '已取消'],
  closed: ['Closed', '已关闭'],
  void: ['Void', '已作废'],
  empty: ['Empty', '空包'],
};

/** A value of a later release is shown as the node sends it. */
export const translate = (vocabulary: Vocabulary, value: string): string =>
  vocabulary[value]?.[language() === 'zh' ? 1 : 0] ?? value;
