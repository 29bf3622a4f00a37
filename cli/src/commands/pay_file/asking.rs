//! Asking a person about the rows that look like earlier payments.

use crate::terminal::output;
use std::io::IsTerminal;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::pay_file::questions::Question;
use syndic_back_office::pay_file::questions::answer_of;

/// Asks the open questions, if a person is at a terminal, until the person stops.
pub(crate) fn ask(questions: &mut [Question<'_>], assets: &AssetBook) {
    if !std::io::stdin().is_terminal() || !std::io::stdout().is_terminal() || !std::io::stderr().is_terminal() {
        return;
    }
    for Question { order, text, answer, .. } in questions.iter_mut().filter(|question| question.answer.is_none()) {
        let (mut word, amount) = (String::new(), assets.text(order.amount.get(), order.asset.as_str()));
        output::note(format_args!("line {}, {amount}, {}: {text}", order.line, order.payee));
        output::note("Type `same` if it is that payment, `pay` if it is an additional one, or nothing to stop:");
        *answer = std::io::stdin().read_line(&mut word).ok().and_then(|_| answer_of(&word));
        if answer.is_none() {
            return;
        }
    }
}
