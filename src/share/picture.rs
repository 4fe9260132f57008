//! Copies or saves one picture from the share dialog.

use wasm_bindgen_futures::JsFuture;

use super::form::{Form, Work};
use super::progress::Progress;
use crate::browser::{files, image_export, site};
use player::host::offer::Export;

/// An SVG document with its width and height.
pub type Picture = (String, (f64, f64));

/// The picture in the dialog's preview.
pub const PREVIEW: &str = "dialog.share .preview svg.cluster";

/// The picture on the screen that matches `selector`, above its caption, the form's link and its QR code.
pub fn captioned(form: Form, selector: &str, mut caption: Vec<String>) -> Option<Picture> {
    let link = form.link();
    if link.is_some() && !site::has_public_address() {
        caption.push(form.text("share.local-link"));
    }
    image_export::captioned(selector, caption, link.as_deref())
}

/// `name` is the file's name without its extension.
pub fn export(export: Export, picture: Option<Picture>, name: &str, progress: Progress) -> Work {
    let Some((svg, size)) = picture else { return Box::pin(async { Err("there is no picture".into()) }) };
    let name = format!("{name}.{}", export.into_str());
    match export {
        Export::CopiedPicture => {
            let begun = files::copy_picture(async move {
                let png = image_export::png(&svg, size).await?;
                progress.show(1.0).map(|()| png)
            });
            Box::pin(async { JsFuture::from(begun?).await.map(drop) })
        }
        Export::Png => {
            Box::pin(async move { progress.download(&name, &image_export::png(&svg, size).await?).await })
        }
        _ => Box::pin(async move { files::download(&name, &files::text_blob(&svg, "image/svg+xml")?) }),
    }
}
