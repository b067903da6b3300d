//! What the exported files look like when they are decoded.

use crate::{FENCED_WRITE, context, default_clip, draw_whole, recording};
use conclave_engine::playback::SeekTarget;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_formats::replay::replay_until;
use conclave_raster::{GifEncoder, PixelArea, PixelSize, Rasterizer, Tile, still_image};
use conclave_render::Theme;
use conclave_render::export::{ExportContext, theme_colors};
use conclave_test_support::sweep;
use std::collections::BTreeSet;

pub fn decode(file: &[u8]) -> Vec<gif::Frame<'static>> {
    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let decoder = options.read_info(file).expect("a GIF");
    assert_eq!(decoder.repeat(), gif::Repeat::Infinite);
    decoder.into_iter().collect::<Result<_, _>>().expect("valid frames")
}

pub fn one_tile(size: PixelSize, rgba: &[u8]) -> [Tile; 1] {
    [Tile { area: PixelArea::whole(size), rgba: rgba.to_vec() }]
}

/// Draws a decoded frame over the previous ones, as a viewer does.
pub fn paint(screen: &mut [[u8; 4]], screen_width: u16, frame: &gif::Frame) {
    for (index, pixel) in frame.buffer.as_chunks::<4>().0.iter().enumerate().filter(|(_, pixel)| pixel[3] > 0) {
        let (x, y) = (index % usize::from(frame.width), index / usize::from(frame.width));
        screen[(usize::from(frame.top) + y) * usize::from(screen_width) + usize::from(frame.left) + x] = *pixel;
    }
}

#[test]
fn a_decoded_gif_matches_the_drawn_frames_in_both_themes() {
    let run = recording(FENCED_WRITE);
    let clip = default_clip(&run);
    for theme in sweep::sample([Theme::Light, Theme::Dark], 2) {
        let context = context(&run, theme);
        let size = PixelSize::of_frames(&context, sweep::size(200, 800));
        let (rasterizer, mut encoder) = (Rasterizer::default(), GifEncoder::new(&context, size));
        let frames = clip.frames(&context).step_by(sweep::size(10, 40)).take(sweep::size(4, usize::MAX));
        let pictures: Vec<Vec<u8>> = frames.map(|frame| draw_whole(&rasterizer, &frame, &context, size)).collect();
        pictures.iter().for_each(|rgba| encoder.add_frame(&one_tile(size, rgba), SECOND));
        let decoded = decode(&encoder.finish());
        assert!(decoded.len() == pictures.len() && decoded.len() > 3);
        let mut screen = vec![[0; 4]; pictures[0].len() / 4];
        for (frame, rgba) in decoded.iter().zip(&pictures) {
            paint(&mut screen, size.width, frame);
            let difference = |(a, b): (&u8, &u8)| a.abs_diff(*b);
            let wrong = screen.as_flattened().iter().zip(rgba).map(difference).filter(|&error| error > 24).count();
            assert!(wrong < 100, "{wrong} color values are visibly wrong in the {theme:?} theme");
            assert_eq!(screen[screen.len() - 1][..3], theme_colors(&context.sheets, theme)["sheet"]);
        }
    }
}

#[test]
fn a_frame_stores_only_the_region_that_changed() {
    let size = PixelSize { width: 10, height: 8 };
    let mut encoder = GifEncoder::new(&context(&recording("algorithm: raft"), Theme::Light), size);
    let mut picture = [[255_u8; 4]; 80];
    encoder.add_frame(&one_tile(size, picture.as_flattened()), 50 * MILLISECOND);
    for position in [26, 43] {
        picture[position] = [0, 0, 0, 255];
    }
    encoder.add_frame(&one_tile(size, picture.as_flattened()), 2 * SECOND);
    encoder.add_frame(&one_tile(size, picture.as_flattened()), 50 * MILLISECOND);
    let frames = decode(&encoder.finish());
    let regions: Vec<_> = frames.iter().map(|f| (f.left, f.top, f.width, f.height, f.delay)).collect();
    assert_eq!(regions, [(0, 0, 10, 8, 5), (3, 2, 4, 3, 200), (0, 0, 1, 1, 5)]);
    assert_eq!(frames[1].buffer.chunks(4).filter(|pixel| pixel[3] > 0).count(), 2);
}

#[test]
fn compression_loses_nothing_at_any_length_or_density() {
    let context = context(&recording("algorithm: raft"), Theme::Light);
    let colors: Vec<[u8; 3]> = theme_colors(&context.sheets, Theme::Light).into_values().collect();
    let mut random = 1_u32;
    let mut below = |limit: usize| {
        random = random.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (random >> 8) as usize % limit
    };
    // The short rows end around the first change of code width, and the large picture fills the dictionary many times.
    let sizes = (240..300).map(|width| PixelSize { width, height: 1 }).chain([PixelSize { width: 300, height: 200 }]);
    for size in sizes {
        let mut encoder = GifEncoder::new(&context, size);
        let mut picture = vec![[0; 4]; PixelArea::whole(size).pixel_count()];
        let mut pictures = Vec::new();
        for one_in in [1, 3, 40, 5_000] {
            for pixel in &mut picture {
                if below(one_in) == 0 {
                    let [red, green, blue] = colors[below(colors.len())];
                    *pixel = [red, green, blue, 255];
                }
            }
            encoder.add_frame(&one_tile(size, picture.as_flattened()), SECOND);
            pictures.push(picture.clone());
        }
        let decoded = decode(&encoder.finish());
        assert_eq!(decoded.len(), pictures.len());
        for (frame, expected) in decoded.iter().zip(&pictures) {
            paint(&mut picture, size.width, frame);
            assert!(picture == *expected, "{size:?}");
        }
    }
}

/// Draws `text` in a 200 × 40 image and returns the number of pixels that it covers.
fn ink(rasterizer: &Rasterizer, weight: u16, text: &str) -> usize {
    let svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='200' height='40'><text y='30' font-weight='{weight}'>{text}</text></svg>"
    );
    let rgba = rasterizer.rgba(&svg, PixelSize { width: 200, height: 40 }).expect("pixels");
    rgba.chunks(4).filter(|pixel| pixel[3] > 127).count()
}

#[test]
fn the_bundled_font_has_a_bold_weight_and_needs_no_others() {
    let rasterizer = Rasterizer::with_fallback_fonts(|_| panic!("ordinary text must not load fonts"));
    let (regular, bold) = (ink(&rasterizer, 400, "Größe 12"), ink(&rasterizer, 700, "Größe 12"));
    assert!(regular > 100 && bold > regular * 5 / 4, "{regular} and {bold} pixels");
}

#[test]
fn other_fonts_supply_missing_characters() {
    // This font has only `Ж` and `e`, and draws each as a filled square as large as the font size.
    const SQUARES: &[u8] = include_bytes!("../fixtures/squares.ttf");
    const SQUARE_INK: usize = 16 * 16;
    let rasterizer = Rasterizer::with_fallback_fonts(|fonts| fonts.load_font_data(SQUARES.into()));
    assert_eq!(ink(&rasterizer, 700, "Ж"), SQUARE_INK);
    assert_eq!(ink(&rasterizer, 400, "Жe"), SQUARE_INK + ink(&rasterizer, 400, "e"));
    assert_eq!(rasterizer.missing_characters(), "");
    assert!(ink(&rasterizer, 400, "東ЖЖ京") > 2 * SQUARE_INK);
    assert_eq!(rasterizer.missing_characters(), "京東");
}

#[test]
fn a_character_that_no_font_has_is_a_box_and_is_reported() {
    let rasterizer = Rasterizer::with_fallback_fonts(|_| ());
    assert!(ink(&rasterizer, 400, "値") > 0);
    assert_eq!(rasterizer.missing_characters(), "値");
}

#[test]
fn only_a_link_that_can_be_typed_is_printed() {
    let run = recording("algorithm: raft");
    let player = replay_until(&run, SeekTarget::START).expect("a valid run");
    let has_link = |link: &str| {
        still_image(player.sim(), &ExportContext { link: link.into(), ..context(&run, Theme::Light) }).contains("<a ")
    };
    assert!(has_link("https://conclave.example/#/play/raft"));
    assert!(!has_link("#/play/raft") && !has_link(&format!("https://conclave.example/{}", "a".repeat(60))));
}

mod long {
    use super::*;

    #[test]
    fn the_bundled_font_covers_the_built_in_scenarios() {
        let mut symbols = BTreeSet::new();
        for builtin in BuiltinScenario::all() {
            let run = recording(builtin.id);
            for frame in default_clip(&run).frames(&context(&run, Theme::Light)).step_by(4) {
                symbols.extend(frame.markup.chars().filter(|ch| !ch.is_ascii()));
            }
        }
        assert!(symbols.contains(&'·'), "the dot in a Paxos ballot");
        let rasterizer = Rasterizer::with_fallback_fonts(|_| ());
        ink(&rasterizer, 400, &symbols.into_iter().collect::<String>());
        assert_eq!(rasterizer.missing_characters(), "");
    }
}
