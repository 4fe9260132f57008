//! Makes the linker keep relocations in wasm builds. The site builder needs them to work out the call
//! graph when it splits the page's wasm module into lazily loaded parts (see `src/lazy.rs`).

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32") {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}
