export { Button, CopyButton, IconButton } from './button.tsx';
export { Badge, Empty, Facts, Row, Stat, Text, type Fact } from './content.tsx';
export { ConfirmSheet, ResultScreen, Sheet } from './dialog.tsx';
export { ErrorNotice, Loaded, Loading, Notice, toast } from './feedback.tsx';
export { Checkbox, Field, FileField, Form, Select } from './form.tsx';
export { Icon, type IconName } from './icon.tsx';
export { LanguageSwitch, Page, Segmented, TabBar } from './page.tsx';
export { RedPacket } from './red-packet.tsx';
export { VoucherCard } from './voucher-card.tsx';
