//! A GIF that is assembled from separately drawn shapes shows the same as one whose frames are drawn whole.

use crate::pixels::{decode, one_tile, paint};
use crate::{FENCED_WRITE, context, default_clip, draw_whole, recording};
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_raster::{Alpha, Atlas, Frame, GifBuilder, GifEncoder, PixelArea, PixelSize, Rasterizer, Step};
use conclave_render::Theme;
use conclave_render::export::{ExportContext, ImageSize};
use conclave_test_support::sweep;

const CRASH: &str = "{algorithm: raft, script: [{at: 1s, crash: leader}]}";
/// Rounding can change an edge pixel's coverage by one row of antialiasing samples, and then its palette color.
const MAX_EDGE_ERROR: u8 = 96;

fn next_atlas(gif: &mut GifBuilder) -> Option<Atlas> {
    loop {
        match gif.step() {
            Step::Continue => {}
            Step::Draw(atlas) => return Some(atlas),
            Step::Finish => return None,
        }
    }
}

fn unpremultiply(rgba: &mut [u8]) {
    for [color @ .., alpha] in rgba.as_chunks_mut::<4>().0.iter_mut().filter(|pixel| pixel[3] > 0) {
        *color = color.map(|value| (f64::from(value) * 255.0 / f64::from(*alpha)).round() as u8);
    }
}

fn assert_same_frames(name: &str, frames: Vec<Frame>, context: &ExportContext, width: u16, alpha: Alpha) {
    let size = PixelSize::of_frames(context, width);
    let rasterizer = Rasterizer::default();
    let mut whole = GifEncoder::new(context, size);
    for frame in &frames {
        whole.add_frame(&one_tile(size, &draw_whole(&rasterizer, frame, context, size)), frame.duration);
    }
    let mut assembled = GifBuilder::new(frames.into_iter(), context, size);
    while let Some(atlas) = next_atlas(&mut assembled) {
        let mut rgba = rasterizer.rgba(&atlas.svg, atlas.size).expect("pixels");
        if alpha == Alpha::Straight {
            unpremultiply(&mut rgba);
        }
        assembled.add_pixels(atlas, &rgba, alpha);
    }

    let [whole, assembled] = [whole.finish(), assembled.finish()].map(|file| decode(&file));
    assert_eq!(assembled.len(), whole.len());
    let mut expected = vec![[0; 4]; PixelArea::whole(size).pixel_count()];
    let mut actual = expected.clone();
    for (index, (whole, assembled)) in whole.iter().zip(&assembled).enumerate() {
        assert_eq!(assembled.delay, whole.delay);
        paint(&mut expected, width, whole);
        paint(&mut actual, width, assembled);
        let differing = actual.iter().zip(&expected).filter(|(a, b)| a != b);
        let errors = differing.filter_map(|(a, b)| (0..4).map(|channel| a[channel].abs_diff(b[channel])).max());
        let visible: Vec<u8> = errors.filter(|&error| error > 40).collect();
        let is_same = visible.len() <= 40 && visible.iter().all(|&error| error <= MAX_EDGE_ERROR);
        assert!(is_same, "frame {index} of {name} has the errors {visible:?}");
    }
}

/// Checks `count` pairs of consecutive frames, spread over the run's default animation.
fn assert_same_run(source: &str, theme: Theme, image_size: ImageSize, alpha: Alpha, count: usize) {
    let run = recording(source);
    let clip = default_clip(&run);
    let context = ExportContext { image_size, ..context(&run, theme) };
    let step = clip.frame_count().div_ceil(count);
    let frames = clip.frames(&context).enumerate().filter(|(index, _)| index % step < 2).map(|(_, frame)| frame);
    assert_same_frames(source, frames.collect(), &context, 800, alpha);
}

#[test]
fn the_frames_of_a_run_are_the_same() {
    let crowd = "{algorithm: zab, nodes: 25, script: [{at: 1s, crash: leader}]}";
    let names = "{algorithm: paxos, nodes: [WWWWWW, Жук, 東京], script: [{at: 1s, crash: leader, caption: שלום}]}";
    let runs = [
        (CRASH, Theme::Light, ImageSize::Desktop, Alpha::Premultiplied),
        (crowd, Theme::Light, ImageSize::Desktop, Alpha::Straight),
        (names, Theme::Dark, ImageSize::Phone, Alpha::Premultiplied),
        (FENCED_WRITE, Theme::Dark, ImageSize::Desktop, Alpha::Straight),
    ];
    for (source, theme, image_size, alpha) in sweep::sample(runs, 3) {
        assert_same_run(source, theme, image_size, alpha, sweep::size(2, 30));
    }
}

#[test]
fn shapes_may_swap_vanish_overflow_or_get_another_group() {
    let square = "<rect class='st-badge' x='10' y='10' width='90' height='90'/>";
    let disk = "<circle class='st-solid' cx='100' cy='100' r='60'/>";
    let padding = " ".repeat(1_000);
    let pictures = [
        format!("{square}<g class='r1'>{disk}</g>"),
        format!("<g class='r1'>{disk}</g>{square}"),
        format!("<g class='r2'>{disk}{padding}{square}</g>"),
        format!("<g class='r2'><g transform='translate(200 9) scale(2)'>{disk}{padding}</g>{square}</g>"),
        format!("<g class='r2' opacity='.8'>{disk}{padding}{square}</g>"),
        format!("<g transform='translate(-50 -50)'>{square}</g><g transform='translate(-500)'>{square}</g>"),
        "<ellipse cx='300' cy='90' rx='90' ry='50'/>".into(),
        String::new(),
    ];
    let frame = |shapes: String| {
        let markup = format!("<rect class='ground' width='936' height='566'/>{shapes}").replace('\'', "\"");
        Frame { markup, at: 0, duration: 0 }
    };
    let context = context(&recording(CRASH), Theme::Light);
    assert_same_frames("the sequence", pictures.map(frame).into(), &context, 200, Alpha::Premultiplied);
}

#[test]
fn most_shapes_are_drawn_only_once() {
    let run = recording(CRASH);
    let context = context(&run, Theme::Light);
    let frames: Vec<Frame> = default_clip(&run).frames(&context).take(60).collect();
    let shown: usize = frames.iter().map(|frame| frame.markup.matches("<text").count()).sum();
    let mut gif = GifBuilder::new(frames.into_iter(), &context, PixelSize::of_frames(&context, 200));
    let mut drawn = 0;
    while let Some(atlas) = next_atlas(&mut gif) {
        drawn += atlas.svg.matches("<text").count();
        let rgba = vec![0; 4 * PixelArea::whole(atlas.size).pixel_count()];
        gif.add_pixels(atlas, &rgba, Alpha::Premultiplied);
    }
    assert!(drawn < shown / 8, "{drawn} of {shown} texts");
}

mod long {
    use super::*;

    #[test]
    fn the_frames_of_the_built_in_scenarios_are_the_same() {
        for builtin in BuiltinScenario::all() {
            assert_same_run(builtin.id, Theme::Light, ImageSize::Desktop, Alpha::Premultiplied, 3);
        }
    }
}
