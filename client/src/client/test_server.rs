//! A server on loopback that gives prepared answers, for what a real node of this release never sends.

use super::Client;
use std::io::{Read, Write};
use std::sync::mpsc::{Receiver, channel};

/// Answers one request after another with these bodies. Returns a client of it, and the requests as they arrive.
pub(crate) fn serving(bodies: Vec<String>) -> (Client, Receiver<String>) {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let client = Client::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
    let (sender, requests) = channel();
    std::thread::spawn(move || {
        for (body, stream) in bodies.into_iter().zip(listener.incoming()) {
            let (mut stream, mut request) = (stream.unwrap(), [0; 4096]);
            let length = stream.read(&mut request).unwrap();
            let _ = sender.send(String::from_utf8_lossy(&request[..length]).into_owned());
            write!(stream, "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}", body.len())
                .unwrap();
        }
    });
    (client, requests)
}
