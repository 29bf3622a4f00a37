//! The bank's name, colour and logo, which every page carries.

use axum::body::Bytes;
use imagesize::ImageType;
use std::io::Read;
use std::path::Path;
use syndic_node_core::config::{Config, ConfigError};

/// Where the pages find the brand, and its logo.
pub(crate) const DESCRIPTION: &str = "/pages/brand.json";
pub(crate) const LOGO: &str = "/pages/logo";

const NAME_CHARACTERS_MAX: usize = 60;
const LOGO_BYTES_MAX: usize = 256 * 1024;
const LOGO_PIXELS_MAX: usize = 1024;

#[derive(Default)]
pub(crate) struct Brand {
    name: Option<String>,
    colour: Option<String>,
    /// With its content type.
    pub(crate) logo: Option<(&'static str, Bytes)>,
    /// A chat's crawler needs the logo's absolute URL.
    public_url: Option<String>,
}

impl Brand {
    pub(crate) fn of(config: &Config) -> Result<Self, ConfigError> {
        let given = |key: &str| Some(config.setting(key).trim().to_owned()).filter(|text| !text.is_empty());
        let (name, colour) = (given("brand_name"), given("brand_colour"));
        if name
            .as_ref()
            .is_some_and(|name| name.chars().count() > NAME_CHARACTERS_MAX || name.contains(char::is_control))
        {
            return Err(config
                .bad_setting("brand_name", format!("expected one line of at most {NAME_CHARACTERS_MAX} characters")));
        }
        let is_colour =
            |text: &str| text.strip_prefix('#').is_some_and(|digits| digits.len() == 6 && hex::decode(digits).is_ok());
        if colour.as_deref().is_some_and(|colour| !is_colour(colour)) {
            return Err(config.bad_setting("brand_colour", "expected # and six hexadecimal digits, such as #0a5c36"));
        }
        let logo = config.setting_path("brand_logo").map(|path| read_logo(&path)).transpose();
        Ok(Self {
            name,
            colour: colour.map(|colour| colour.to_ascii_lowercase()),
            logo: logo.map_err(|reason| config.bad_setting("brand_logo", reason))?,
            public_url: config.access.public.as_ref().map(|public| public.url.trim_end_matches('/').to_owned()),
        })
    }

    /// The JSON at [`DESCRIPTION`]. The logo's path is relative to a page.
    pub(crate) fn description(&self) -> String {
        let logo = self.logo.as_ref().map(|_| LOGO.trim_start_matches('/'));
        let fields = [("name", self.name.as_deref()), ("colour", self.colour.as_deref()), ("logo", logo)];
        serde_json::Value::from_iter(fields.into_iter().filter_map(|(field, value)| Some((field, value?)))).to_string()
    }

    /// A page with the bank in its chat preview, for which no script runs.
    pub(crate) fn with_preview(&self, html: &str) -> String {
        let image = self.public_url.as_ref().filter(|_| self.logo.is_some()).map(|url| format!("{url}{LOGO}"));
        let tag = |(name, value): (&str, Option<&String>)| {
            Some(format!("<meta property=\"og:{name}\" content=\"{}\">\n", escaped(value?)))
        };
        let tags: String =
            [("site_name", self.name.as_ref()), ("image", image.as_ref())].into_iter().filter_map(tag).collect();
        html.replacen("</head>", &format!("{tags}</head>"), 1)
    }
}

/// A text for an element's content or a quoted attribute.
pub(crate) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

fn read_logo(path: &Path) -> Result<(&'static str, Bytes), String> {
    let mut bytes = Vec::new();
    let read = std::fs::File::open(path).and_then(|file| file.take(LOGO_BYTES_MAX as u64 + 1).read_to_end(&mut bytes));
    read.map_err(|error| format!("cannot read {}: {error}", path.display()))?;
    let content_type = match imagesize::image_type(&bytes) {
        Ok(ImageType::Png) => "image/png",
        Ok(ImageType::Webp) => "image/webp",
        _ => return Err("expected a PNG or WebP image".to_owned()),
    };
    let size = imagesize::blob_size(&bytes).map_err(|error| format!("the image is damaged: {error}"))?;
    if bytes.len() > LOGO_BYTES_MAX || size.width.max(size.height) > LOGO_PIXELS_MAX {
        return Err(format!(
            "a logo has at most {} KiB and {LOGO_PIXELS_MAX} pixels a side: scale it down",
            LOGO_BYTES_MAX / 1024
        ));
    }
    Ok((content_type, bytes.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn brand(settings: &str, logo: &[u8]) -> Result<Brand, String> {
        let directory = tempfile::tempdir().unwrap();
        syndic_node_core::testing::found(directory.path());
        let file = directory.path().join("AB/node.toml");
        let path = directory.path().join("logo");
        std::fs::write(&path, logo).unwrap();
        let settings = settings.replace("'logo'", &format!("'{}'", path.display()));
        let text = format!("{settings}\n{}", std::fs::read_to_string(&file).unwrap());
        Brand::of(&Config::parse(&file, &text).unwrap()).map_err(|error| error.to_string())
    }

    /// The signature and the header of a PNG image, padded to a length.
    fn png(width: u32, length: usize) -> Vec<u8> {
        let mut bytes = [b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".as_slice(), &width.to_be_bytes(), &[0, 0, 0, 1]].concat();
        bytes.resize(length, 0);
        bytes
    }

    #[test]
    fn a_name_stays_text_in_the_description_and_the_preview() {
        let own =
            brand("brand_name = '\"><b>Bank'\nbrand_colour = '#0A5C36'\nbrand_logo = 'logo'", &png(1024, 100)).unwrap();
        let expected = serde_json::json!({ "name": "\"><b>Bank", "colour": "#0a5c36", "logo": "pages/logo" });
        assert_eq!(serde_json::from_str::<serde_json::Value>(&own.description()).unwrap(), expected);
        assert_eq!(
            own.with_preview("</head>"),
            "<meta property=\"og:site_name\" content=\"&quot;&gt;&lt;b&gt;Bank\">\n</head>"
        );
        let public = Brand { public_url: Some("https://pay.example".to_owned()), ..own };
        assert!(public.with_preview("</head>").contains("og:image\" content=\"https://pay.example/pages/logo\""));
        assert_eq!(brand("", b"").unwrap().description(), "{}");
    }

    #[test]
    fn a_wrong_setting_is_refused_by_its_name() {
        let long = format!("brand_name = '{}'", "x".repeat(61));
        for (setting, logo, expected) in [
            (long.as_str(), Vec::new(), "at most 60"),
            ("brand_colour = 'green'", Vec::new(), "six hexadecimal"),
            ("brand_logo = 'absent'", Vec::new(), "cannot read"),
            ("brand_logo = 'logo'", b"<svg xmlns='http://www.w3.org/2000/svg'/>".to_vec(), "PNG or WebP"),
            ("brand_logo = 'logo'", png(1025, 100), "1024 pixels"),
            ("brand_logo = 'logo'", png(10, LOGO_BYTES_MAX + 1), "256 KiB"),
        ] {
            let error = brand(setting, &logo).err().unwrap();
            assert!(error.contains(expected) && error.contains(setting.split(' ').next().unwrap()), "{error}");
        }
    }
}
