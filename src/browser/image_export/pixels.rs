//! Renders SVG documents as pixels.

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, ImageData};

/// Pixels of the PNG per unit of the picture.
pub const PNG_SCALE: f64 = 2.0;

/// Renders an SVG document as a PNG.
pub async fn png(svg: &str, size: (f64, f64)) -> Result<Blob, JsValue> {
    let canvas = Canvas::new(size, PNG_SCALE)?;
    canvas.paint(svg).await?;
    let made = js_sys::Promise::new(&mut |resolve, reject| {
        let done = Closure::once_into_js(move |blob: JsValue| {
            let _ = if blob.is_null() { reject.call0(&blob) } else { resolve.call1(&JsValue::NULL, &blob) };
        });
        canvas.element.to_blob(done.unchecked_ref()).expect("the callback is a function");
    });
    JsFuture::from(made).await?.dyn_into()
}

/// One canvas serves all pictures of an export, because a new one takes longer than drawing on it.
pub struct Canvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl Canvas {
    /// It has `scale` pixels for each unit of the pictures.
    pub fn new((width, height): (f64, f64), scale: f64) -> Result<Canvas, JsValue> {
        let element: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
        element.set_width((width * scale) as u32);
        element.set_height((height * scale) as u32);
        let context = element.get_context("2d")?.ok_or("there is no canvas")?.unchecked_into();
        Ok(Canvas { element, context })
    }

    /// The picture must be opaque, so that it covers the one before.
    pub async fn pixels(&self, svg: &str) -> Result<ImageData, JsValue> {
        self.paint(svg).await?;
        let (width, height) = self.size();
        self.context.get_image_data(0.0, 0.0, width, height)
    }

    async fn paint(&self, svg: &str) -> Result<(), JsValue> {
        let image = HtmlImageElement::new()?;
        image.set_src(&format!("data:image/svg+xml;charset=utf-8,{}", js_sys::encode_uri_component(svg)));
        JsFuture::from(image.decode()).await?;
        let (width, height) = self.size();
        self.context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
    }

    fn size(&self) -> (f64, f64) {
        (self.element.width().into(), self.element.height().into())
    }
}
