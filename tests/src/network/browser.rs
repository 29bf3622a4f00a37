//! A real browser, driven over the WebDriver protocol (W3C, 2018): Chromium by its own driver.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its browser has failed")]

use crate::network::http::{self, block_on};
use crate::network::processes::until;
use fantoccini::error::CmdError;
use fantoccini::wd::WebDriverCompatibleCommand;
use fantoccini::{Client, ClientBuilder, Locator};
use hyper_util::client::legacy::connect::HttpConnector;
use reqwest::{Method, Url};
use serde_json::{Value, json};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

const PATIENCE: Duration = Duration::from_secs(60);

/// A phone-sized window with a profile of its own.
pub struct Browser {
    client: Client,
    _driver: Driver,
    _profile: tempfile::TempDir,
}

impl Drop for Browser {
    fn drop(&mut self) {
        let _ = block_on(self.client.clone().close());
    }
}

/// The driver's process, which ends with the test.
struct Driver(Child);

impl Drop for Driver {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A command of Chromium's driver that WebDriver lacks: its path and its body.
#[derive(Debug)]
struct Extension(&'static str, Value);

impl WebDriverCompatibleCommand for Extension {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, url::ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.0))
    }

    fn method_and_body(&self, _: &Url) -> (Method, Option<String>) {
        (Method::POST, Some(self.1.to_string()))
    }
}

impl Browser {
    /// Starts one.
    ///
    /// # Panics
    /// Chromium or its driver are missing, or do not start.
    pub fn start(language: &str) -> Self {
        let port = crate::network::ports::lease();
        let mut command = Command::new("chromedriver");
        let command = command.arg(format!("--port={port}")).stdout(Stdio::null()).stderr(Stdio::null());
        let driver = Driver(command.spawn().expect("chromedriver is missing: `scripts/test` installs it"));
        let (profile, url) = (tempfile::tempdir().unwrap(), format!("http://127.0.0.1:{port}"));
        until(PATIENCE, || http::call(|client| client.get(format!("{url}/status"))).ok())
            .expect("chromedriver does not answer");
        let mut options = vec![
            "--headless=new".to_owned(),
            "--disable-gpu".to_owned(),
            "--disable-quic".to_owned(),
            "--no-first-run".to_owned(),
            "--disable-background-networking".to_owned(),
            "--disable-component-update".to_owned(),
            "--disable-sync".to_owned(),
            // Containers often have little of it.
            "--disable-dev-shm-usage".to_owned(),
            "--window-size=390,844".to_owned(),
            // A camera that shows a test picture, and may be used.
            "--use-fake-device-for-media-stream".to_owned(),
            "--use-fake-ui-for-media-stream".to_owned(),
            format!("--accept-lang={language}"),
            format!("--lang={language}"),
            format!("--user-data-dir={}", profile.path().display()),
        ];
        // Chromium runs as root only without its own protection.
        if rustix::process::geteuid().is_root() {
            options.push("--no-sandbox".to_owned());
        }
        let wanted = json!({
            "browserName": "chrome",
            "goog:loggingPrefs": { "browser": "ALL", "performance": "ALL" },
            "goog:chromeOptions": { "args": options, "prefs": { "intl.accept_languages": language } },
        });
        let mut builder = ClientBuilder::new(HttpConnector::new());
        builder.capabilities(wanted.as_object().unwrap().clone());
        let client = block_on(async move { builder.connect(&url).await }).expect("Chromium does not start");
        Self { client, _driver: driver, _profile: profile }
    }

    /// Opens a page and waits until it is loaded.
    ///
    /// # Panics
    /// It can't be.
    pub fn open(&self, url: &str) {
        let (client, url) = (self.client.clone(), url.to_owned());
        block_on(async move { client.goto(&url).await }).unwrap();
    }

    /// Runs a script in every page that is opened from now on, before the page's own: so a browser can lack something.
    ///
    /// # Panics
    /// It can't be.
    pub fn before_pages(&self, script: &str) {
        let parameters = json!({ "source": script });
        let command = json!({ "cmd": "Page.addScriptToEvaluateOnNewDocument", "params": parameters });
        self.extension(Extension("goog/cdp/execute", command));
    }

    /// What a script in the page gives.
    ///
    /// # Panics
    /// It fails.
    pub fn run(&self, script: &str) -> Value {
        let (client, source) = (self.client.clone(), script.to_owned());
        block_on(async move { client.execute(&source, Vec::new()).await })
            .unwrap_or_else(|error| panic!("{script}: {error}"))
    }

    /// All text that a person sees.
    ///
    /// # Panics
    /// There is no page.
    pub fn text(&self) -> String {
        self.run("return document.body.innerText").as_str().unwrap_or_default().to_owned()
    }

    /// Waits until a person sees this.
    ///
    /// # Panics
    /// It does not come.
    pub fn wait_text(&self, wanted: &str) {
        let seen = until(PATIENCE, || self.text().contains(wanted).then_some(()));
        assert!(seen.is_some(), "{wanted:?} does not come: {}\n{:?}", self.text(), self.log("browser"));
    }

    /// Types into a field, or presses a button, by its CSS selector, as a person does: if the page draws it anew meanwhile,
    /// the new one is used.
    ///
    /// # Panics
    /// It is not there, or can't be used.
    pub fn act(&self, selector: &str, typed: Option<&str>) {
        let done = until(PATIENCE, || {
            let (client, selector, typed) = (self.client.clone(), selector.to_owned(), typed.map(str::to_owned));
            let done = block_on(async move {
                let element = client.find(Locator::Css(&selector)).await?;
                match typed {
                    Some(text) => element.send_keys(&text).await,
                    None => element.click().await,
                }
            });
            (!done.as_ref().is_err_and(CmdError::is_stale_element_reference)).then_some(done)
        });
        let done = done.unwrap_or_else(|| panic!("{selector} is redrawn all the time"));
        done.unwrap_or_else(|error| panic!("{selector}: {error}"));
    }

    /// The same as soon as it can be used.
    ///
    /// # Panics
    /// It never can.
    pub fn act_when(&self, selector: &str, typed: Option<&str>) {
        let script = format!("return !!document.querySelector({selector:?})?.checkVisibility()");
        let seen = until(PATIENCE, || (self.run(&script) == true).then_some(()));
        assert!(seen.is_some(), "{selector} does not come: {}\n{:?}", self.text(), self.log("browser"));
        self.act(selector, typed);
    }

    /// What the browser noted since this was asked last: `browser` for the console, `performance` for the network.
    ///
    /// # Panics
    /// It does not say.
    pub fn log(&self, kind: &str) -> Vec<String> {
        let entries = self.extension(Extension("se/log", json!({ "type": kind })));
        let message = |entry: &Value| entry["message"].as_str().unwrap_or_default().to_owned();
        entries.as_array().unwrap().iter().map(message).collect()
    }

    fn extension(&self, command: Extension) -> Value {
        let client = self.client.clone();
        block_on(async move { client.issue_cmd(command).await }).unwrap()
    }
}
