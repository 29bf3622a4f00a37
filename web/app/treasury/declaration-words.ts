import { defineMessages } from '../shared/i18n.ts';

export const declarationWords = defineMessages(
  {
    title: 'What the file pays',
    kind: 'Each row pays',
    kinds: {
      '': 'Not declared',
      invoices: 'An invoice',
      periods: 'A period, such as a month’s wages or rent',
      ids: 'An order with its own unique id',
    },
    rules: {
      '': 'Repeats can then only be guessed from ids, amounts and texts. Say what the rows pay, and each is paid once.',
      invoices: 'Each invoice of a supplier is paid once, whatever the file’s run, order ids or dates.',
      periods: 'Each employee or contract is paid once for each period, whatever the file’s run, order ids or dates.',
      ids: 'Each order id is paid once in its run, so it must stay with its payment in every export.',
    },
    proposed: 'This is proposed from the file’s content. Check it.',
    willBeSaved: 'This browser remembers your answer for files like this one. Every clerk must choose the same columns.',
    saved: 'Saved in this browser for files like this one.',
    change: 'Change what the file pays',
    changeRule:
      'With another source name or other columns, the rows count as other payments. Those that were already paid ' +
      'may then be paid again.',
    upgrade: 'Use the newer checks',
    upgradeRule:
      'This answer was saved with older checks. The newer ones ask where a row’s date or period contradicts an earlier ' +
      'payment, and let you answer repeated and unreadable rows. Paid rows are still recognised.',
    waived: (count: number, line: number) =>
      `The newer checks would ask about line ${line}${count > 1 ? ` and ${count - 1} more` : ''}. Read the warnings ` +
      'below, or choose “Use the newer checks” above.',
    wouldAsk: 'Warning:',
    lacksWarnings: 'The newer checks could not be made, so their warnings are missing.',
    length: 'Length of a period',
    lengths: { year: 'A year', quarter: 'A quarter', month: 'A month', week: 'A week', day: 'A day' },
    seemsOther: 'This file’s content suggests that it pays something else. Check that the saved answer applies to it.',
    source: 'Source name',
    sourceHint:
      'Every clerk must use the same name, also on the command line. Each other kind of payment, such as a bonus ' +
      'or rent, needs its own name.',
    fields: {
      invoice: 'Invoice number',
      supplier: 'Supplier number',
      date: 'Invoice date',
      period: 'Period column',
      employee: 'Employee or contract number',
      part: 'Instalment or part number',
    },
    absent: {
      invoice: 'Choose…',
      supplier: 'None: use the account',
      date: 'Automatic',
      period: 'None: ask each time',
      employee: 'None: use the account',
      part: 'None',
    },
    patterns: 'Use only part of a cell',
    pattern: (field: string) => `Pattern: ${field}`,
    patternHint:
      'Write the whole cell with {} for the wanted part, such as “Invoice {}”. A * at the start or end stands for any text.',
    withPattern: (column: string, pattern: string) => `${column}, as “${pattern}”`,
    split: 'An employee’s pay can be split between several accounts',
    splitFact: 'Split salaries',
    splitValue: 'One share for each account',
    period: 'Period of this file',
    periodHint: 'The period that is paid for, such as 2026-11, 2026-Q4 or 2026-W48.',
    onlyChecked:
      'This ledger cannot yet enforce that an invoice or period is paid only once. The rows are only compared with ' +
      'earlier payments, so do not submit them from two devices or under another run.',
    part: (part: number) => `part ${part}`,
  },
  {
    title: '付款对象',
    kind: '每行支付的是',
    kinds: { '': '不声明', invoices: '一张发票', periods: '一个期间，如某月的工资或租金', ids: '一笔有唯一订单号的款项' },
    rules: {
      '': '不声明时，只能根据订单号、金额和附言推测是否重复。声明付款对象后，每笔款项只支付一次。',
      invoices: '无论批次号、订单号或日期如何，同一供应商的每张发票只支付一次。',
      periods: '无论批次号、订单号或日期如何，每位员工或每份合同每个期间只支付一次。',
      ids: '同一批次内每个订单号只支付一次，因此每次导出时订单号都必须保持不变。',
    },
    proposed: '以上是根据文件内容给出的建议，请核对。',
    willBeSaved: '本浏览器会记住你的选择，用于同样格式的文件。所有经办人必须选择相同的列。',
    saved: '已保存在本浏览器中，适用于同样格式的文件。',
    change: '修改付款对象',
    changeRule: '更改来源名称或所选的列后，各行会被视为另外的款项，已付过的款项可能被再次支付。',
    upgrade: '启用新的核对规则',
    upgradeRule:
      '此设置沿用旧的核对规则。新规则会在日期或期间与此前的付款矛盾时先询问，重复或无法识别的行也可直接确认。已付款项仍能照常识别。',
    waived: (count, line) =>
      `按新的核对规则，第 ${line} 行${count > 1 ? `等 ${count} 行` : ''}需要确认。请查看下方的提醒，或在上方选择“启用新的核对规则”。`,
    wouldAsk: '提醒：',
    lacksWarnings: '未能按新的核对规则检查，因此没有相应的提醒。',
    length: '期间长度',
    lengths: { year: '一年', quarter: '一季度', month: '一个月', week: '一周', day: '一天' },
    seemsOther: '从内容看，本文件支付的可能是另一类款项。请确认已保存的设置适用于它。',
    source: '来源名称',
    sourceHint: '所有经办人（包括使用命令行时）必须使用同一名称。奖金、租金等其他各类款项须各用一个名称。',
    fields: {
      invoice: '发票号',
      supplier: '供应商编号',
      date: '发票日期',
      period: '期间列',
      employee: '员工或合同编号',
      part: '分期或分笔序号',
    },
    absent: {
      invoice: '请选择…',
      supplier: '无：以账号为准',
      date: '自动识别',
      period: '无：每次询问',
      employee: '无：以账号为准',
      part: '无',
    },
    patterns: '只取单元格的一部分',
    pattern: (field) => `匹配格式：${field}`,
    patternHint: '写出整个单元格的内容，用 {} 表示要取的部分，例如“发票 {}”。开头或结尾的 * 表示任意文字。',
    withPattern: (column, pattern) => `${column}，格式为“${pattern}”`,
    split: '同一员工的工资可分发到多个账户',
    splitFact: '工资分发',
    splitValue: '每个账户各算一笔',
    period: '本文件所属期间',
    periodHint: '款项所属的期间，例如 2026-11、2026-Q4 或 2026-W48。',
    onlyChecked:
      '本账本尚不能保证每张发票或每个期间只支付一次，目前只会与此前的付款比对。请勿从两台设备提交，也不要更换批次号。',
    part: (part) => `第 ${part} 笔`,
  },
);
