import { defineMessages } from '../shared/i18n.ts';

export const reviewWords = defineMessages(
  {
    title: 'Review',
    /** The most urgent first, as in the node's review. */
    states: {
      'in-question': 'In question',
      changed: 'Changed',
      removed: 'Removed',
      new: 'New',
      paid: 'Paid before',
      waiting: 'Already waiting',
      unchanged: 'Unchanged',
    },
    counted: (count: string, state: string) => `${count} ${state.toLowerCase()}`,
    comma: ', ',
    comparedWith: (due: string) => `Compared with the approved file that it replaces (${due})`,
    collectedFor: 'Collected for',
    notCollected: 'nobody (a payment)',
    mandate: 'Mandate',
    change: (name: string, old: string, now: string) => `${name}: ${old} → ${now}.`,
    paidOn: (time: string) => `Paid on ${time}.`,
    waitsAs: (name: string) => `It waits as ${name}.`,
    wasReturned: 'Its invoice or period was paid, and returned in full.',
    paidLongAgo:
      'Its invoice or period was paid long ago. If this is a new payment, correct the period, or add the year to the ' +
      'invoice number.',
    waitsForOtherDate: 'Its invoice or period already waits for another date.',
    unlisted: (count: string) => `${count} more rows are counted, but not listed.`,
    failed: 'The file could not be compared with earlier payments and files.',
  },
  {
    title: '核对结果',
    states: {
      'in-question': '待确认',
      changed: '有变更',
      removed: '已删除',
      new: '新款项',
      paid: '此前已付',
      waiting: '已在等待付款',
      unchanged: '无变更',
    },
    counted: (count, state) => `${state} ${count} 笔`,
    comma: '，',
    comparedWith: (due) => `对照被替换的已批准批次（${due}）`,
    collectedFor: '代扣收款账户',
    notCollected: '无（付款）',
    mandate: '代扣协议',
    change: (name, old, now) => `${name}：${old} → ${now}。`,
    paidOn: (time) => `已于 ${time} 支付。`,
    waitsAs: (name) => `正在等待：${name}。`,
    wasReturned: '该发票或期间此前已支付，并被全额退回。',
    paidLongAgo: '该发票或期间很早以前已支付。如属新款项，请更正期间，或在发票号中加上年份。',
    waitsForOtherDate: '该发票或期间已在等待于另一日期支付。',
    unlisted: (count) => `另有 ${count} 行已计入，但未列出。`,
    failed: '未能将本批次与此前的付款和批次比对。',
  },
);
