//! The title that a chat shows for a gift's link, `gift?g=KEY&l=LANGUAGE#SECRET`.
//!
//! `KEY` is the gift's public key, which cannot claim it.

use super::pages::{asset_at, page_headers};
use crate::context::Api;
use axum::extract::{Query, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use std::sync::Arc;
use syndic_service::objects::gift_titles::title_of;
use syndic_types::signature::PublicKey;

const GIFT_PAGE: &str = "/gift";

pub(super) async fn describe_gift(State(api): State<Arc<Api>>, request: Request, next: Next) -> Response {
    let described = described_page(&api, &request);
    match described {
        Some(page) => page,
        None => next.run(request).await,
    }
}

/// None if the link asks for no title or the gift cannot be read: the plain page then serves.
fn described_page(api: &Api, request: &Request) -> Option<Response> {
    if request.uri().path() != GIFT_PAGE || !request.method().is_safe() {
        return None;
    }
    // Chats add parameters of their own.
    let Query(pairs) = Query::<Vec<(String, String)>>::try_from_uri(request.uri()).ok()?;
    let value =
        |wanted: &str| pairs.iter().find(|(name, _)| name == wanted).map(|(_, value)| value.to_ascii_lowercase());
    let gift: PublicKey = format!("ed25519:{}", value("g")?).parse().ok()?;
    let title = title_of(api, gift, value("l").as_deref() == Some("zh")).ok()??;
    let page = asset_at(GIFT_PAGE)?;
    Some((page_headers(page), with_title(&api.access.brand.with_preview(page.text), &title)).into_response())
}

/// The build puts each of these tags on a line of its own.
fn with_title(html: &str, title: &str) -> String {
    let title = crate::brand::escaped(title);
    let tags = format!("<title>{title}</title>\n<meta property=\"og:title\" content=\"{title}\">\n");
    let lines = html.split_inclusive('\n').filter(|line| !line.starts_with("<meta property=\"og:title\""));
    lines.map(|line| if line.starts_with("<title>") { tags.as_str() } else { line }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_with_markup_stays_text() {
        let html = with_title(asset_at(GIFT_PAGE).unwrap().text, "\"></title><b>&");
        assert_eq!(html.matches("&quot;&gt;&lt;/title&gt;&lt;b&gt;&amp;").count(), 2, "{html}");
        assert_eq!([html.matches("<title>").count(), html.matches("og:title").count()], [1, 1]);
    }
}
