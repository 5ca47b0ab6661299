package org.hito.briefing.slides;

import java.util.List;
import org.hito.platform.print.Lettering;

/**
 * The slides of one moment of a session.
 *
 * @param scene stays the same while the projector should keep its place
 * @param header on every slide that is no cover
 * @param status in the footer of every slide
 * @param cycle how many of the first slides take turns until somebody presses a key
 */
public record Deck(String scene, String header, String status, List<Slide> slides, int cycle) {

    private static final int HEADER_WIDTH = 980;

    public Deck {
        header = new Lettering(Slide.Style.NOTE.size, true)
                .wrap(header, HEADER_WIDTH, 1)
                .getFirst();
    }
}
