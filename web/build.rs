//! Lists the built pages in `dist`, so that the library can embed them without Node.js.

use std::fmt::Write;
use std::path::{Path, PathBuf};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo::rerun-if-changed=dist");
    let mut files = Vec::new();
    for folder in ["", "pages/"] {
        for entry in std::fs::read_dir(Path::new("dist").join(folder))? {
            let entry = entry?;
            if entry.file_type()?.is_file() {
                files.push(format!("{folder}{}", entry.file_name().display()));
            }
        }
    }
    files.sort();
    // The library embeds copies, so that its build holds no path of this checkout and another checkout can reuse it.
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    std::fs::create_dir_all(out.join("dist/pages"))?;
    let (mut list, mut modules) = (String::new(), String::new());
    for file in files {
        let (name, extension) = file.rsplit_once('.').unwrap_or((&file, ""));
        std::fs::write(out.join("dist").join(&file), std::fs::read(Path::new("dist").join(&file))?)?;
        let source = format!("concat!(env!(\"OUT_DIR\"), \"/dist/{file}\")");
        if extension == "wasm" {
            writeln!(modules, "(\"/{file}\", include_bytes!({source})),")?;
            continue;
        }
        let (path, content_type) = match extension {
            "html" if name == "explorer" => ("", "text/html; charset=utf-8"),
            "html" => (name, "text/html; charset=utf-8"),
            "js" => (&*file, "text/javascript; charset=utf-8"),
            "css" => (&*file, "text/css; charset=utf-8"),
            "txt" => (&*file, "text/plain; charset=utf-8"),
            "svg" => (&*file, "image/svg+xml"),
            "webmanifest" => (&*file, "application/manifest+json"),
            _ => return Err(format!("dist/{file} has no known content type: add its extension to build.rs").into()),
        };
        writeln!(list, "Asset {{ path: \"/{path}\", content_type: {content_type:?}, text: include_str!({source}) }},")?;
    }
    std::fs::write(out.join("modules.rs"), format!("&[{modules}]"))?;
    Ok(std::fs::write(out.join("assets.rs"), format!("&[{list}]"))?)
}
