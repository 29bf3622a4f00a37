// Why a payment file, or one of its rows, cannot be paid.
import { defineMessages } from '../../shared/i18n.ts';

export const faults = defineMessages(
  {
    /** By the reader's codes. */
    codes: {
      too_large: 'The file is too large for this page: at most 8 MB and 10,000 payments. Split it into several runs.',
      workbook: 'This is a workbook. Save the sheet as “CSV UTF-8” and upload that.',
      no_header:
        'No header row with an amount column was found. Name the columns, such as “Order id, Account, Amount”.',
      column: 'A column is missing or occurs twice.',
      debits: 'This is a file of direct debits. Submit it with “syndic mandate collect-file”, and sign it here.',
      declaration:
        'Complete “What the file pays”. Invoices need the column of their numbers, periods need a source name, and ' +
        'a pattern needs exactly one {}.',
      period_missing: 'Enter the period of this file, or choose the column that has it.',
      period_invalid: 'This is not a clear period. Write it with its year, such as 2026-11, 2026-Q4 or 2026-W48.',
      unit: 'The file states its amounts in another unit, such as cents or thousands. Export it with plain amounts.',
      total: 'The total is not the sum of the amounts.',
      total_or_payment: 'This may be a total or a payment. Delete it if it is a total, or write the payee’s full name.',
      above_header: 'There seem to be payments above the header row. Put all payments under one header.',
      split: 'A comma seems to split the amount in two. Put the amount in quotation marks.',
      empty: 'The file has no payments.',
      control: 'A count or control sum in the file does not match its payments.',
      control_totals_differ: 'This count or total does not match the payments below it.',
      payment_method: 'The payment method is not a transfer.',
      currency_conversion: 'The file asks for a currency conversion, which this page does not make.',
      shape: 'The row has more or fewer cells than the header.',
      joined: 'A stray quotation mark joins this row with the next.',
      amount: 'This is not a clear amount, or is in another currency. Write it as 1250.00.',
      currency: 'The file states no currency, or another currency than the payment’s.',
      date: 'This is not a clear date. Write it as 2026-11-30 18:00, or choose the date format under “Other columns”.',
      other_account: 'This is another account than the payment’s.',
      other_currency: 'This is another currency than the payment’s.',
      other_unit: 'This gives the amount another unit.',
      other_direction: 'This says that the money comes in.',
      other_date: 'This is another date than the payment’s.',
      other_amount: 'This may be the amount to pay instead.',
      other_status: 'This says that the payment is not to be made.',
      other_method: 'This payment method is not a transfer.',
    },
    doubts: {
      other_account: 'This IBAN is not registered, so it cannot be compared with the payment’s accounts.',
      other_currency: 'This is another currency than the one that is paid.',
      other_direction: 'This may mark an incoming payment.',
      other_status: 'This may mean that the payment is not to be made, or was already made.',
      other_total: 'This is not the number of rows. It seems to count the sales that they pay for.',
    },
    onLines: (line: number, more: number, text: string) => `Line ${line}${more > 0 ? ` and ${more} more` : ''}: ${text}`,
    inColumn: (heading: string, cell: string, cause: string) =>
      `Column “${heading}”${cell && ` has “${cell}”`}. ${cause}`,
    inTitle: (title: string, cause: string) => `A title says “${title}”. ${cause}`,
    unreadable: (reason: string) => `This cannot be read: ${reason}`,
    noReader: 'The file reader could not be loaded. Check your connection and reload the page, or use a newer browser.',
    layout: 'This is a layout for the command line. Choose the payment file itself, and say here what it pays.',
    replacesDeclared:
      'The waiting file names the invoices or periods that it pays, and this one does not. Say what it pays under ' +
      '“What the file pays”, and check it again.',
    notAsDeclared:
      'This does not fit “What the file pays”. Check the column and its pattern. A period needs its year, and a ' +
      'part is a number from 1.',
    invoice: (cell: string) =>
      cell
        ? `“${cell}” is not one invoice number. It needs a digit, and must not be a list, a placeholder or ` +
          'changed by a spreadsheet.'
        : 'The row has no invoice number.',
    party: (cell: string) =>
      cell
        ? `“${cell}” is not the number of a supplier, employee or contract. A spreadsheet may have changed it.`
        : 'The row has no number of its supplier, employee or contract.',
    repeatedIdentity: (line: number) =>
      `Line ${line} pays the same invoice or period. Delete one of the rows, or number them in a column of parts.`,
    creditNote:
      'This is a credit note, which is not set off. Deduct it from an invoice of the same supplier, and delete its row.',
    needsSecret: (account: string) =>
      `${account} is not on the shared ledger, so its invoice or period must be hidden with a secret, which this ` +
      'page cannot do. Pay the row with “syndic pay-file” and a layout that has a secret.',
    tooManyRows: 'This service does not take so many rows at once. Split the file.',
    amount: (cell: string) => `“${cell}” is not a positive amount with the decimals of its currency.`,
    asset: (asset: string) => `Your account has never held “${asset}”.`,
    noId: 'The row has no order id.',
    text: (cell: string) => `“${cell}” is too long or contains a control character.`,
    repeatedId: (line: number) => `The order id is already used on line ${line}.`,
    account: (cell: string) => `“${cell}” is not a valid account, or a registered IBAN or account number.`,
    iban: (cell: string) =>
      `“${cell}” is not a valid account here. If this IBAN is correct, its bank has not claimed its bank code, or ` +
      'that bank’s gateway is older and cannot tell its branches apart, or your bank’s gateway does not answer.',
    ambiguousAccount: (cell: string) => `“${cell}” can mean several accounts. Write the full account id.`,
    bank: (cell: string) => `The bank “${cell}” is unknown, or does not hold this account.`,
    otherPayer: (account: string) => `The row is paid from ${account}, not from your account.`,
    self: 'The payee is your own account.',
    tooLate: 'The waiting file is due, so it can no longer be replaced. Check the file again.',
    tooManyDates: 'These are too many dates to replace in one request. Cancel the waiting files first.',
    incomplete: 'An interrupted upload of this run has other rows. Cancel it under Files, then try again.',
    totals: 'The payments of one date have more than 8 currencies, or too large a total. Split the file.',
    noFile: 'Your account has no such file.',
    linesDiffer: 'The payments of this file do not match what would be signed, so they are not shown.',
    interrupted: 'The upload was interrupted, and nothing was paid. Try again: no payment is stored twice.',
    changed: 'Nothing was submitted, because the account’s payments changed in the meantime. Check the list again.',
  },
  {
    codes: {
      too_large: '文件过大：最多 8 MB、10,000 笔。请拆分为多个批次。',
      workbook: '这是工作簿文件。请将工作表另存为“CSV UTF-8”后上传。',
      no_header: '未找到含金额列的表头。请为各列命名，例如“订单号、收款账号、金额”。',
      column: '缺少所需的列，或同名的列出现了两次。',
      debits: '这是代扣文件。请使用“syndic mandate collect-file”提交，再在此签署。',
      declaration: '请补全“付款对象”：发票须选择发票号所在的列，期间须填写来源名称，匹配格式须恰好含有一个 {}。',
      period_missing: '请填写本文件所属期间，或选择期间所在的列。',
      period_invalid: '无法确定期间。请写明年份，例如 2026-11、2026-Q4 或 2026-W48。',
      unit: '文件中的金额使用了“分”“万元”等单位。请按普通金额重新导出。',
      total: '合计与各笔金额之和不符。',
      total_or_payment: '无法确定该行是合计还是付款。如为合计请删除，否则请填写收款人全称。',
      above_header: '表头上方疑似还有付款明细。请将所有明细放在同一个表头之下。',
      split: '金额疑似被逗号拆成了两列，请为金额加上英文双引号。',
      empty: '文件中没有付款记录。',
      control: '文件中的总笔数或总金额与明细不符。',
      control_totals_differ: '该笔数或合计金额与下方明细不符。',
      payment_method: '付款方式不是转账。',
      currency_conversion: '文件要求换汇，本页面不支持。',
      shape: '该行的列数与表头不一致。',
      joined: '多余的引号把该行与下一行连在了一起。',
      amount: '金额不明确，或币种不符。请写成 1250.00。',
      currency: '文件未注明币种，或注明的币种与付款币种不符。',
      date: '无法确定日期。请写成 2026-11-30 18:00，或在“其他列”中选择日期格式。',
      other_account: '该账户与本次付款的账户不符。',
      other_currency: '该币种与付款币种不符。',
      other_unit: '该内容表明金额使用了其他单位。',
      other_direction: '该内容表明这是收款，而非付款。',
      other_date: '该日期与付款日期不符。',
      other_amount: '这可能才是应付的金额。',
      other_status: '该状态表明这笔款项不应支付。',
      other_method: '该付款方式不是转账。',
    },
    doubts: {
      other_account: '该 IBAN 尚未登记，无法与本次付款的账户核对。',
      other_currency: '该币种与实际付款的币种不同。',
      other_direction: '该内容可能表示收款。',
      other_status: '该内容可能表示这笔款项不应支付或已经支付。',
      other_total: '该数字与行数不符，可能是这些款项对应的销售笔数。',
    },
    onLines: (line, more, text) => `第 ${line} 行${more > 0 ? `及另外 ${more} 行` : ''}，${text}`,
    inColumn: (heading, cell, cause) => `“${heading}”列${cell && `的内容为“${cell}”`}：${cause}`,
    inTitle: (title, cause) => `标题中写有“${title}”：${cause}`,
    unreadable: (reason) => `无法读取，请检查文件格式和编码（${reason}）。`,
    noReader: '无法加载文件读取组件。请检查网络并刷新页面，或使用较新的浏览器。',
    layout: '这是供命令行使用的格式定义文件。请选择付款文件本身，并在此声明付款对象。',
    replacesDeclared: '原批次注明了所付的发票或期间，而本文件没有。请在“付款对象”中声明后重新校验。',
    notAsDeclared: '该内容与“付款对象”的设置不符。请核对所选的列和匹配格式。期间须写明年份，序号须为从 1 开始的数字。',
    invoice: (cell) =>
      cell ? `“${cell}”不是单个有效的发票号：须含有数字，且不能是多个号码、占位符或被电子表格改写的内容。` : '该行缺少发票号。',
    party: (cell) =>
      cell ? `“${cell}”不是有效的供应商、员工或合同编号，可能已被电子表格改写。` : '该行缺少供应商、员工或合同编号。',
    repeatedIdentity: (line) => `与第 ${line} 行支付的是同一发票或期间。请删除其中一行，或增加一列分笔序号。`,
    creditNote: '这是红字（贷项）发票，不会自动抵扣。请从同一供应商的发票金额中扣除，并删除该行。',
    needsSecret: (account) =>
      `${account} 不在共享账本上，其发票或期间须用密钥隐藏，本页面无法办理。请使用“syndic pay-file”及含有 secret 的格式定义文件支付该行。`,
    tooManyRows: '该服务无法一次处理这么多行，请拆分文件。',
    amount: (cell) => `“${cell}”不是有效金额：须大于零，且小数位数不超过该币种的规定。`,
    asset: (asset) => `本账户从未持有“${asset}”。`,
    noId: '该行缺少订单号。',
    text: (cell) => `“${cell}”过长或含有控制字符。`,
    repeatedId: (line) => `订单号与第 ${line} 行重复。`,
    account: (cell) => `“${cell}”不是有效账号，也不是已登记的 IBAN 或卡号。`,
    iban: (cell) =>
      `“${cell}”不是有效账号。如该 IBAN 无误，可能是对方银行尚未登记其银行代码、其网关版本较旧而无法区分分行，或本行网关暂无响应。`,
    ambiguousAccount: (cell) => `“${cell}”对应多个账户，请填写完整账号。`,
    bank: (cell) => `无法识别银行“${cell}”，或该账户不属于这家银行。`,
    otherPayer: (account) => `该行的付款账户是 ${account}，不是本账户。`,
    self: '收款方是本账户。',
    tooLate: '原批次已到付款时间，无法替换。请重新校验。',
    tooManyDates: '付款日期过多，无法在一项申请中替换。请先撤销原批次。',
    incomplete: '本批次有一次中断的上传，且明细不同。请先在“批量付款”中撤销，再重试。',
    totals: '同一日期的付款超过 8 个币种，或总额过大。请拆分文件。',
    noFile: '本账户没有这个批次。',
    linesDiffer: '该批次的明细与待签署的内容不符，为安全起见不予显示。',
    interrupted: '上传中断，未发生付款。请重试，明细不会重复提交。',
    changed: '未提交：账户的付款记录刚刚发生了变化，请重新核对。',
  },
);
