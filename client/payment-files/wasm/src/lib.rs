//! The reader of payment files as a WebAssembly module without imports. `syndic_payment_files::json` defines its JSON.
#![cfg(target_arch = "wasm32")]
#![expect(unsafe_code, reason = "exported symbols need `no_mangle`")]

use std::cell::RefCell;

thread_local! {
    /// The request and the file, and after [`read`] the answer.
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// The address of `length` bytes, to which the caller writes the request and then the file.
#[unsafe(no_mangle)]
pub extern "C" fn input(length: usize) -> *mut u8 {
    BUFFER.set(vec![0; length]);
    output()
}

/// Reads the file, and returns the length of the answer.
#[unsafe(no_mangle)]
pub extern "C" fn read(request_length: usize) -> usize {
    BUFFER.with_borrow_mut(|buffer| {
        let file = buffer.split_off(request_length);
        *buffer = syndic_payment_files::json::read(buffer, file).into_bytes();
        buffer.len()
    })
}

/// The address of the answer.
#[unsafe(no_mangle)]
pub extern "C" fn output() -> *mut u8 {
    BUFFER.with_borrow_mut(|buffer| buffer.as_mut_ptr())
}
