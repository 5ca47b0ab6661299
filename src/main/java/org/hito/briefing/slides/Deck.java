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
 * @param guarded whether the projector hides it while it has no connection, because it would miss the order to do so
 */
public record Deck(String scene, String header, String status, List<Slide> slides, int cycle, boolean guarded) {

    private static final int HEADER_WIDTH = 980;
    private static final int HEADER_SIZE = 24;

    public Deck {
        header = new Lettering(HEADER_SIZE, true).wrap(header, HEADER_WIDTH, 1).getFirst();
    }
}
