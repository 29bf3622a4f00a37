//! A real browser, driven over the WebDriver protocol (W3C, 2018): Chromium by its own driver.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its browser has failed")]

use crate::network::processes::until;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

const PATIENCE: Duration = Duration::from_secs(60);

/// A phone-sized window with a profile of its own.
pub struct Browser {
    driver: Child,
    port: u16,
    session: String,
    _profile: tempfile::TempDir,
}

impl Drop for Browser {
    fn drop(&mut self) {
        let _ = self.call("DELETE", &format!("/session/{}", self.session), &Value::Null);
        let _ = self.driver.kill();
        let _ = self.driver.wait();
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
        let driver = command.spawn().expect("chromedriver is missing: `scripts/test` installs it");
        let profile = tempfile::tempdir().unwrap();
        let mut browser = Self { driver, port, session: String::new(), _profile: profile };
        until(PATIENCE, || {
            browser.call("GET", "/status", &Value::Null).filter(|status| status["value"]["ready"] == true)
        })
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
            format!("--user-data-dir={}", browser._profile.path().display()),
        ];
        // Chromium runs as root only without its own protection.
        if rustix::process::geteuid().is_root() {
            options.push("--no-sandbox".to_owned());
        }
        let wanted = json!({ "capabilities": { "alwaysMatch": {
            "browserName": "chrome",
            "goog:loggingPrefs": { "browser": "ALL", "performance": "ALL" },
            "goog:chromeOptions": { "args": options, "prefs": { "intl.accept_languages": language } },
        } } });
        let answer = browser.call("POST", "/session", &wanted).expect("no session");
        let session = answer["value"]["sessionId"].as_str();
        browser.session = session.unwrap_or_else(|| panic!("Chromium does not start: {answer}")).to_owned();
        browser
    }

    /// Opens a page and waits until it is loaded.
    ///
    /// # Panics
    /// It can't be.
    pub fn open(&self, url: &str) {
        self.ask("url", &json!({ "url": url }));
    }

    /// Runs a script in every page that is opened from now on, before the page's own: so a browser can lack something.
    ///
    /// # Panics
    /// It can't be.
    pub fn before_pages(&self, script: &str) {
        let parameters = json!({ "source": script });
        let command = json!({ "cmd": "Page.addScriptToEvaluateOnNewDocument", "params": parameters });
        self.ask("goog/cdp/execute", &command);
    }

    /// What a script in the page gives.
    ///
    /// # Panics
    /// It fails.
    pub fn run(&self, script: &str) -> Value {
        self.ask("execute/sync", &json!({ "script": script, "args": [] }))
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
        let find = json!({ "using": "css selector", "value": selector });
        let (command, body) = match typed {
            Some(text) => ("value", json!({ "text": text })),
            None => ("click", json!({})),
        };
        let done = until(PATIENCE, || {
            let found = self.ask("element", &find);
            let element = found.as_object().and_then(|found| found.values().next()).and_then(Value::as_str);
            let element = element.unwrap_or_else(|| panic!("{selector}: {found}"));
            let answer = self.try_ask(&format!("element/{element}/{command}"), &body);
            (answer["error"] != "stale element reference").then_some(answer)
        });
        let answer = done.unwrap_or_else(|| panic!("{selector} is drawn anew all the time"));
        assert!(answer.get("error").is_none(), "{command} {selector}: {answer}");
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
        let entries = self.ask("se/log", &json!({ "type": kind }));
        let message = |entry: &Value| entry["message"].as_str().unwrap_or_default().to_owned();
        entries.as_array().unwrap().iter().map(message).collect()
    }

    fn ask(&self, command: &str, body: &Value) -> Value {
        let value = self.try_ask(command, body);
        assert!(value.get("error").is_none(), "{command} {body}: {value}");
        value
    }

    /// What the driver answers, be it an error.
    fn try_ask(&self, command: &str, body: &Value) -> Value {
        let answer = self.call("POST", &format!("/session/{}/{command}", self.session), body);
        answer.unwrap_or_else(|| panic!("no answer to {command}"))["value"].take()
    }

    fn call(&self, method: &str, path: &str, body: &Value) -> Option<Value> {
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).ok()?;
        stream.set_read_timeout(Some(PATIENCE)).ok()?;
        let head = format!(
            "{method} {path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\ncontent-type: application/json\r\n"
        );
        write!(stream, "{head}content-length: {}\r\n\r\n{body}", body.len()).ok()?;
        // The driver keeps its connections open, whatever it is asked.
        let mut reader = BufReader::new(stream);
        let mut length = 0;
        loop {
            let mut line = String::new();
            reader.read_line(&mut line).ok().filter(|read| *read > 0)?;
            match line.trim_end().split_once(':') {
                Some((name, value)) if name.eq_ignore_ascii_case("content-length") => {
                    length = value.trim().parse().ok()?
                }
                None if line.trim_end().is_empty() => break,
                Some(_) | None => {}
            }
        }
        let mut answer = vec![0; length];
        reader.read_exact(&mut answer).ok()?;
        serde_json::from_slice(&answer).ok()
    }
}
