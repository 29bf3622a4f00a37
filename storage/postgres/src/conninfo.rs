//! libpq's connection strings, as `keyword=value` pairs or as a URL.
//!
//! tokio-postgres refuses the keywords that it does not implement, so the string is taken apart here first.

use crate::error::Error;
use std::collections::BTreeMap;

/// The value of each keyword. None is empty.
pub(super) type Parameters = BTreeMap<String, String>;

type Pairs = Vec<(String, String)>;

/// No error repeats a part of the text, which may contain a password.
pub(super) fn parse(text: &str) -> Result<Parameters, Error> {
    let text = text.trim();
    let url = text.strip_prefix("postgresql://").or_else(|| text.strip_prefix("postgres://"));
    let pairs = url.map_or_else(|| keywords(text), url_pairs)?;
    let has_several_hosts =
        ["host", "hostaddr"].iter().any(|key| pairs.iter().filter(|pair| pair.0 == *key).count() > 1);
    let mut parameters = Parameters::new();
    for (key, value) in pairs {
        // The last value counts, except that a repeated host adds a server to try.
        let is_list = has_several_hosts && ["host", "hostaddr", "port"].contains(&key.as_str());
        let value = match parameters.get(&key) {
            Some(earlier) if is_list => format!("{earlier},{value}"),
            _ => value,
        };
        parameters.insert(key, value);
    }
    parameters.retain(|_, value| !value.is_empty());
    Ok(parameters)
}

/// The `keyword='value'` form.
pub(super) fn write(parameters: &Parameters) -> String {
    let pair =
        |(key, value): (&String, &String)| format!("{key}='{}' ", value.replace('\\', "\\\\").replace('\'', "\\'"));
    parameters.iter().map(pair).collect()
}

fn keyword(text: &str) -> Result<String, Error> {
    if text.is_empty() || !text.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_') {
        return Err(Error::new("expected keyword=value pairs, with quotes around spaces, or a postgresql:// URL"));
    }
    Ok(text.to_owned())
}

fn keywords(mut text: &str) -> Result<Pairs, Error> {
    let mut pairs = Pairs::new();
    while !text.is_empty() {
        let (key, rest) = text.split_once('=').unwrap_or_default();
        let (key, rest) = (keyword(key.trim_end())?, rest.trim_start());
        let quoted = rest.strip_prefix('\'');
        let (mut letters, mut value) = (quoted.unwrap_or(rest).chars(), String::new());
        loop {
            match letters.next() {
                Some('\\') => value.extend(letters.next()),
                Some('\'') if quoted.is_some() => break,
                Some(letter) if quoted.is_some() || !letter.is_whitespace() => value.push(letter),
                None if quoted.is_some() => {
                    return Err(Error::new(format!("the value of {key} lacks its closing quote")));
                }
                _ => break,
            }
        }
        pairs.push((key, value));
        text = letters.as_str().trim_start();
    }
    Ok(pairs)
}

fn decoded(text: &str) -> Result<String, Error> {
    let text = percent_encoding::percent_decode_str(text).decode_utf8();
    text.map(String::from).map_err(|_| Error::new("a percent-encoded part is not UTF-8"))
}

/// Reads `[user[:password]@][host][:port][,…][/dbname][?keyword=value[&…]]`.
fn url_pairs(text: &str) -> Result<Pairs, Error> {
    // An @ in the query, such as in `?user=a@b`, ends no password. A password may have an unescaped / or ?.
    let is_in_query = |before: &str| {
        before
            .split_once('?')
            .is_some_and(|(head, query)| query.contains('=') && (head.contains('/') || !head.contains(':')))
    };
    let (login, rest) = text.split_once('@').filter(|(before, _)| !is_in_query(before)).unwrap_or(("", text));
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
    let (servers, database) = rest.split_once('/').unwrap_or((rest, ""));
    let mut parts = vec![("user", user), ("password", password), ("dbname", database)];
    for server in servers.split(',').filter(|server| !server.is_empty()) {
        let (host, port) = match server.strip_prefix('[').and_then(|address| address.split_once(']')) {
            Some((address, port)) => (address, port.trim_start_matches(':')),
            None => server.split_once(':').unwrap_or((server, "")),
        };
        parts.extend((!host.is_empty()).then_some(("host", host)));
        parts.push(("port", port));
    }
    if parts.iter().all(|part| part.0 != "port" || part.1.is_empty()) {
        parts.retain(|part| part.0 != "port");
    }
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        parts.push(match pair.split_once('=').unwrap_or_default() {
            ("ssl", "true") => ("sslmode", "require"),
            other => other,
        });
    }
    parts.into_iter().map(|(key, value)| Ok((keyword(key)?, decoded(value)?))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_forms_are_read_as_libpq_reads_them() {
        for (text, expected) in [
            ("host=db port = 5433 dbname=a dbname=b sslcert=''", "dbname='b' host='db' port='5433'"),
            (r"password='a b\'\\' user=c\ d", r"password='a b\'\\' user='c d'"),
            ("host=a port=1 host=b port=2", "host='a,b' port='1,2'"),
            ("postgresql://", ""),
            (
                "postgres://u:p%40%2F@db:1/r?sslmode=verify-full",
                "dbname='r' host='db' password='p@/' port='1' sslmode='verify-full' user='u'",
            ),
            ("postgresql://u:a/b@[::1]:1,other/r", "dbname='r' host='::1,other' password='a/b' port='1,' user='u'"),
            (
                "postgresql://db/r?user=a@b&port=2&ssl=true",
                "dbname='r' host='db' port='2' sslmode='require' user='a@b'",
            ),
            ("postgresql://a,b?port=5", "host='a,b' port='5'"),
            ("postgresql:///r?host=/run/pg", "dbname='r' host='/run/pg'"),
            ("postgresql://%2Frun%2Fpg/r?options=-c%20a%3Db", "dbname='r' host='/run/pg' options='-c a=b'"),
        ] {
            assert_eq!(write(&parse(text).unwrap()).trim_end(), expected, "{text}");
        }
    }

    #[test]
    fn an_error_does_not_repeat_the_text() {
        for text in
            ["secret", "password='secret", "password=a secret", "postgresql://db?secret", "mysql://a:secret@b?c=d"]
        {
            assert!(!parse(text).unwrap_err().to_string().contains("secret"), "{text}");
        }
    }
}
